namespace VaultGrid.Dpk;

/// <summary>An Ethereum account that signs without asking people.</summary>
public interface ISigningAccount
{
    /// <summary>Its address.</summary>
    EthereumAddress Address { get; }

    /// <summary>Signs a transaction; the signature has its recovery id.</summary>
    Task<Outcome<EcdsaSignature>> SignAsync(EthereumTransaction transaction, CancellationToken cancellationToken);

    /// <summary>Signs typed data (EIP-712) that is given as JSON.</summary>
    Task<Outcome<EcdsaSignature>> SignTypedDataAsync(byte[] json, CancellationToken cancellationToken);
}
