using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client;

/// <summary>A key that a cluster keeps under its name: copied, or dealt.</summary>
internal sealed class ClusterKeyHandle(GridCaller caller, PolicyKeyState opened) : PolicyKey(caller, opened)
{
    private KeyReference.Named Name => (KeyReference.Named)State.Reference;

    public static Outcome<PolicyKeyState> StateOf(KeyStatus key) =>
        PolicyKeyState.Read(
            new KeyReference.Named(key.KeyId, key.Cluster),
            key.Key,
            key.Kind,
            key.PolicyDocument,
            key.Threshold?.Clusters ?? [key.Cluster]
        );

    protected override async Task<Outcome<PolicyKeyState>> ReadAsync(CancellationToken cancellationToken) =>
        (await Caller.Grid.GetKeyAsync(Name.Cluster!.Value, Name.Name, cancellationToken).ConfigureAwait(false)).Then(StateOf);

    protected override async Task<Outcome<PublicKeyInfo>> DeriveAsync(DerivationPath path, CancellationToken cancellationToken)
    {
        if (Caller.Verifier is { } verifier)
            return (await verifier.GetExtendedKeyAsync(State.Hash, ClustersToAsk, path, cancellationToken).ConfigureAwait(false)).Then(
                PublicKeyInfo.Of
            );

        var answer = await Caller.Grid.GetAccountAsync(Name.Cluster!.Value, Name.Name, path, cancellationToken).ConfigureAwait(false);
        if (
            !answer.Is(out var account, out var refusal) || !ExtendedPublicKey.Parse(account.ExtendedPublicKey).Is(out var key, out refusal)
        )
            return refusal;
        var isConsistent =
            key.Depth == path.Depth
            && PublicBytes.Equal(account.PublicKey.Span, key.PublicKey.Compressed)
            && account.Ethereum == EthereumAddress.Of(key.PublicKey).ToString();
        return isConsistent
            ? PublicKeyInfo.Of(key)
            : new Refusal(RefusalCode.JoinMismatch, $"the grid's answer for {path} contradicts itself: don't use its addresses");
    }
}
