using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Dpk;

/// <summary>
/// An account of a key in the vault. It signs by the caller's own calls, so enclaves hold every signature against the key's rules
/// (<see cref="OwnerRules"/>).
/// </summary>
public sealed class VaultAccount : ISigningAccount
{
    private readonly IKey _key;

    private VaultAccount(IKey key, DerivationPath path, EthereumAddress address) => (_key, Path, Address) = (key, path, address);

    /// <inheritdoc/>
    public EthereumAddress Address { get; }

    internal DerivationPath Path { get; }

    /// <summary>Finds the account: the key's first Ethereum account unless a path is given.</summary>
    public static async Task<Outcome<VaultAccount>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity caller,
        ClusterId cluster,
        KeyId keyId,
        DerivationPath? path = null,
        CancellationToken cancellationToken = default
    )
    {
        var keys = KeyDirectory.ForOwnCalls(grid, caller, TimeProvider.System);
        return (await keys.OpenAsync(new KeyReference.Named(keyId, cluster), cancellationToken)).Is(out var key, out var refusal)
            ? await OfAsync(key, path, cancellationToken)
            : refusal;
    }

    /// <summary>The same for an open key of any custody. A Domain has no rules: enclaves then check only the caller's claim.</summary>
    public static async Task<Outcome<VaultAccount>> OfAsync(
        IKey key,
        DerivationPath? path = null,
        CancellationToken cancellationToken = default
    )
    {
        var description = key.Description;
        var chosen = path ?? FirstAccount(description.Derivation);

        // Otherwise this would come out at the first token, after its fee was paid.
        if (description.Policy?.CheckUse(SigningAlgorithm.EthereumTypedData, chosen).Refusal is { } unfit)
            return unfit;
        if (!description.Algorithms.Contains(SigningAlgorithm.EthereumTypedData))
            return new Refusal(RefusalCode.PolicyAlgorithm, $"'{description.Name}' doesn't sign Ethereum's typed data");
        return (await key.GetPublicKeyAsync(chosen, cancellationToken))
            .Then(account => PublicKey.Parse(account.Bytes.Span))
            .Then<VaultAccount>(account => new VaultAccount(key, chosen, EthereumAddress.Of(account)));
    }

    /// <inheritdoc/>
    public Task<Outcome<EcdsaSignature>> SignAsync(EthereumTransaction transaction, CancellationToken cancellationToken) =>
        SignAsync(SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned(), cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome<EcdsaSignature>> SignTypedDataAsync(byte[] json, CancellationToken cancellationToken) =>
        SignAsync(SigningAlgorithm.EthereumTypedData, json, cancellationToken);

    private static DerivationPath FirstAccount(KeyDerivation derivation) =>
        derivation switch
        {
            KeyDerivation.Hardened => EvmPaths.FirstHardened,
            KeyDerivation.NonHardened => EvmPaths.FirstNonHardened,
            _ => DerivationPath.Master,
        };

    private async Task<Outcome<EcdsaSignature>> SignAsync(SigningAlgorithm algorithm, byte[] document, CancellationToken cancellationToken)
    {
        var input = new SignInput(algorithm, document) { Path = Path };
        if (!(await _key.SignAsync(input, Authorisation.OwnCall, cancellationToken)).Is(out var result, out var refusal))
            return refusal;
        return
            result is SignResult.Signed { Parts: [var part] } && EthereumAddress.Of(PublicKey.Parse(part.PublicKey.Span).Value) == Address
            ? EcdsaSignature.FromCompact(part.Signature.Span, part.RecoveryId)
            : new Refusal(RefusalCode.EnclaveFault, $"the answer is not a signature of {Address}");
    }
}
