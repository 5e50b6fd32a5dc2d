namespace VaultGrid.Dpk;

/// <summary>An account whose key is in this process, such as a device's wallet.</summary>
public sealed class LocalAccount : ISigningAccount, IDisposable
{
    private readonly PrivateKey _key;

    /// <param name="scalar">The key; it is taken over and wiped.</param>
    public LocalAccount(SecretBytes scalar)
    {
        _key = PrivateKey.From(scalar).Value;
        Address = EthereumAddress.Of(_key.PublicKey);
    }

    /// <inheritdoc/>
    public EthereumAddress Address { get; }

    /// <inheritdoc/>
    public Task<Outcome<EcdsaSignature>> SignAsync(EthereumTransaction transaction, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<EcdsaSignature>>(Sign(transaction.SigningHash));

    /// <inheritdoc/>
    public Task<Outcome<EcdsaSignature>> SignTypedDataAsync(byte[] json, CancellationToken cancellationToken) =>
        Task.FromResult(TypedData.Parse(json).Then<EcdsaSignature>(data => Sign(data.Digest)));

    /// <inheritdoc/>
    public void Dispose() => _key.Dispose();

    internal EcdsaSignature Sign(Hash256 digest) => _key.Sign(digest.AsSpan());
}
