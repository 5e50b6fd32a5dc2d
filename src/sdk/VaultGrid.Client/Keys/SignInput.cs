namespace VaultGrid.Client;

/// <summary>The data to sign, with its algorithm and path. It is the same for every custody.</summary>
/// <param name="Algorithm">One of <see cref="KeyDescription.Algorithms"/>.</param>
/// <param name="Data">
/// A digest of 32 bytes for plain ECDSA, a <see cref="PssDigest"/> for RSA-PSS, a <see cref="DigestInfo"/> for PKCS#1 v1.5. Otherwise the
/// thing itself: the message, the unsigned Ethereum transaction, the JSON of typed data, the binary PSBT, Solana's message
/// or transaction (<see cref="Model.Solana.SolanaDocument"/>), or Tron's <c>raw_data</c>.
/// </param>
public sealed record SignInput(KeyAlgorithm Algorithm, ReadOnlyMemory<byte> Data)
{
    /// <summary>The path that signs; for a PSBT that of the account, such as <c>m/84'/0'/0'</c>.</summary>
    /// <value><c>m</c>, the key itself.</value>
    public DerivationPath Path { get; init; } = DerivationPath.Master;

    /// <summary>For <c>taproot</c> alone: the output key that signs.</summary>
    /// <value>Null, which signs without a tweak.</value>
    public TaprootTweak? Tweak { get; init; }

    /// <summary>For a transaction that pays the same key: the payee's path, which a permit with a path behind <c>to</c> needs.</summary>
    public DerivationPath? PayeePath { get; init; }

    /// <summary>
    /// True to sign a Tron transaction of another account than that at <see cref="Path"/>, which has given this one its owner permission.
    /// </summary>
    public bool MayBeOfOtherAccount { get; init; }
}
