namespace VaultGrid.Crypto.Ethereum;

/// <summary>An account's consent to run a contract's code as its own (EIP-7702): whoever controls that code controls the account.</summary>
/// <param name="ChainId">Where it holds; 0 for every chain.</param>
/// <param name="Code">The contract whose code the account gets; the zero address takes the code away again.</param>
/// <param name="Nonce">The account's nonce at that moment. In a transaction of the account itself one more than the transaction's.</param>
/// <param name="Signature">Over <see cref="SigningHash"/>, low s, with a recovery id of 0 or 1.</param>
public sealed record Eip7702Authorization(ulong ChainId, EthereumAddress Code, ulong Nonce, EcdsaSignature Signature)
{
    /// <summary>Stands before what is hashed, so that no transaction has the same hash.</summary>
    private const byte Magic = 0x05;

    /// <summary>What the account's key signs.</summary>
    public Hash256 SigningHash => new(Keccak256.Hash([Magic, .. RlpItem.ListOf(Terms()).Encode()]));

    /// <summary>The account that consents.</summary>
    /// <returns>Its address, or a refusal where no key belongs to the signature: chains pass over such an authorisation.</returns>
    public Outcome<EthereumAddress> RecoverAccount() =>
        Signature.Recover(SigningHash.ToArray()).Then<EthereumAddress>(key => EthereumAddress.Of(key));

    internal RlpItem ToRlp() =>
        RlpItem.ListOf([
            .. Terms(),
            RlpItem.Of((ulong)(Signature.RecoveryId ?? 0)),
            RlpItem.Of(UInt256.FromBigEndian(Signature.R)),
            RlpItem.Of(UInt256.FromBigEndian(Signature.S)),
        ]);

    private RlpItem[] Terms() => [RlpItem.Of(ChainId), RlpItem.Of(Code.AsSpan()), RlpItem.Of(Nonce)];
}
