using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Enclave.Tests;

/// <summary>Keys of one enclave.</summary>
internal sealed class JudgedClusterKeys : IJudgedKeys
{
    private readonly TestStore _store;
    private readonly TestNode _node;

    private JudgedClusterKeys(ManualTime time)
    {
        Grid = new TestGrid(time.GetUtcNow().AddDays(-1)) { Now = time.GetUtcNow() };
        _store = new TestStore(time);
        _node = _store.Start(Grid);
    }

    public TestGrid Grid { get; }

    public ClusterSet? Clusters => null;

    public NonceKeepers Keepers => new([new KeeperNode(_node.Id, new CorePort(_store.Core!).State.Self.Device)], Grid.In(TimeSpan.Zero));

    public static async Task<IJudgedKeys> StartAsync()
    {
        var keys = new JudgedClusterKeys(new ManualTime());
        await keys._node.JoinClusterAsync(TestGrid.Membership([1]));
        return keys;
    }

    public Task<Hash256> CreateAsync(KeyPolicy policy) => Ruled.CreateAsync(_node, policy);

    public async Task<string> AccountAsync(Hash256 key, DerivationPath path) =>
        ExtendedPublicKey.FromBytes((await _node.AskAsync(new DeriveAccountCall(key, path))).Span).Value.ToString();

    public async Task<Outcome<IReadOnlyList<KeySignature>>> SignAsync(PerformCall call, int parts)
    {
        if (!(await _node.TryAsync(call)).Is(out var performed, out var refusal))
            return refusal;
        return performed is Performed.Signed { Signature: var one }
            ? [new KeySignature(one.PublicKey, (byte[])[.. one.R.Span, .. one.S.Span, one.RecoveryId])]
            : ((Performed.PartsSigned)performed).Signatures.ToArray();
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return default;
    }
}
