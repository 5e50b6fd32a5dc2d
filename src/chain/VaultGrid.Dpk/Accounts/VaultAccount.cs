using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Dpk;

/// <summary>
/// An account of a key in the vault. It signs by the caller's own calls, so enclaves hold every signature against the key's rules
/// (<see cref="OwnerRules"/>).
/// </summary>
public sealed class VaultAccount : ISigningAccount
{
    private readonly IVaultGrid _grid;
    private readonly TlsIdentity _caller;
    private readonly KeyStatus _key;
    private readonly DerivationPath _path;

    private VaultAccount(IVaultGrid grid, TlsIdentity caller, KeyStatus key, DerivationPath path, EthereumAddress address) =>
        (_grid, _caller, _key, _path, Address) = (grid, caller, key, path, address);

    /// <inheritdoc/>
    public EthereumAddress Address { get; }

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
        if (!(await grid.GetKeyAsync(cluster, keyId, cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var chosen = path ?? DerivationPath.Parse(key.Threshold is null ? "m/44'/60'/0'/0/0" : "m/44/60/0/0/0").Value;

        // Otherwise this would come out at the first token, after its fee was paid.
        if (
            KeyPolicy.Parse(key.PolicyDocument.Span).Then(policy => policy.CheckUse(SigningAlgorithm.EthereumTypedData, chosen)).Refusal is
            { } unfit
        )
            return unfit;
        return (await grid.GetAccountAsync(cluster, keyId, chosen, cancellationToken))
            .Then(account => EthereumAddress.Parse(account.Ethereum))
            .Then<VaultAccount>(address => new VaultAccount(grid, caller, key, chosen, address));
    }

    /// <inheritdoc/>
    public Task<Outcome<EcdsaSignature>> SignAsync(EthereumTransaction transaction, CancellationToken cancellationToken) =>
        SignAsync(SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned(), transaction.SigningHash, cancellationToken);

    /// <inheritdoc/>
    public async Task<Outcome<EcdsaSignature>> SignTypedDataAsync(byte[] json, CancellationToken cancellationToken) =>
        TypedData.Parse(json).Is(out var data, out var refusal)
            ? await SignAsync(SigningAlgorithm.EthereumTypedData, json, data.Digest, cancellationToken)
            : refusal;

    private async Task<Outcome<EcdsaSignature>> SignAsync(
        SigningAlgorithm algorithm,
        byte[] document,
        Hash256 digest,
        CancellationToken cancellationToken
    )
    {
        var asked = new SubjectParameters(new SigningSubject.Document(algorithm, Hash256.Sha256(document)), _path);
        var call = OwnCall.ToSign(
            _caller,
            _key.Key,
            _key.Threshold?.Clusters ?? [_key.Cluster],
            asked,
            document,
            TimeProvider.System.GetUtcNow()
        );
        if (!(await _grid.ExecuteApprovedAsync(call, [], cancellationToken)).Is(out var status, out var refusal))
            return refusal;
        if (status.Refusal is { } problem && RefusalCodes.TryParse(problem.Code, out var code))
            return new Refusal(code, problem.Detail);

        return
            status.Signature is { } signed && AccountSignature.IsBy(Address, digest, [.. signed.R.Span, .. signed.S.Span, (byte)signed.V])
            ? EcdsaSignature.FromCompact([.. signed.R.Span, .. signed.S.Span], signed.V)
            : new Refusal(RefusalCode.GridUnavailable, $"the grid answered with no signature of {Address}");
    }
}
