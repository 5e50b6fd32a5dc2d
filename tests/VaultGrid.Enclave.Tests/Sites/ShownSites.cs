using System.Reflection;
using VaultGrid.Client;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a client is shown of a grid's enclaves: records, statements and one key's evidence.</summary>
/// <remarks>Not sealed: <see cref="DispatchProxy"/> derives from it.</remarks>
public class ShownSites : DispatchProxy
{
    private SiteGrid _sites = null!;
    private SharedGrid _enclaves = null!;
    private ShownSites _grid = null!;

    /// <summary>Sites that never answer.</summary>
    internal HashSet<uint> Paused { get; } = [];

    /// <summary>Sites of which nothing is shown.</summary>
    internal HashSet<uint> Down { get; } = [];

    /// <summary>What the enclaves of some sites sign in place of the key that they have.</summary>
    internal Dictionary<uint, Func<StatedKey, StatedKey>> Lies { get; } = [];

    /// <summary>The same for single nodes.</summary>
    internal Dictionary<NodeId, Func<StatedKey, StatedKey>> NodeLies { get; } = [];

    /// <summary>Nodes whose statements are not shown.</summary>
    internal HashSet<NodeId> Silent { get; } = [];

    /// <summary>How many statements were asked for.</summary>
    internal int Questions { get; private set; }

    internal KeyEvidence Evidence { get; set; } = null!;

    internal static ShownSites Of(SiteGrid sites, KeyEvidence evidence)
    {
        var shown = Of(sites.Shared, evidence);
        shown._sites = sites;
        return shown;
    }

    internal static ShownSites Of(SharedGrid enclaves, KeyEvidence evidence)
    {
        var shown = (ShownSites)Create<IVaultGrid, ShownSites>();
        (shown._enclaves, shown._grid, shown.Evidence) = (enclaves, shown, evidence);
        return shown;
    }

    /// <summary>A client whose pins name each site's administrators.</summary>
    internal GridVerifier Verifier()
    {
        var pins = PinSet.Of(_sites.PolicyOf(1).Hash());
        for (uint site = 1; site <= 5; site++)
            pins = pins.With(new ClusterPins(new ClusterId(site), [], [], new DocumentPin(2, _sites.PolicyOf(site).Hash())));
        return Verifier(new GridPins(pins));
    }

    /// <summary>A client that knows nothing but these pins.</summary>
    internal GridVerifier Verifier(GridPins pins) =>
        new((IVaultGrid)this, pins, new KnownAuthorities(_enclaves["1/1"].Inside.State.Authorities!), _enclaves.Enclaves.Time);

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
        (targetMethod?.Name, args) switch
        {
            (nameof(IVaultGrid.GetClusterRecordsAsync), [ClusterId cluster, _]) => RecordsAsync(cluster.Number),
            (nameof(IVaultGrid.GetNodeStateAsync), [NodeId node, StateQuery query, CancellationToken token]) => StateAsync(
                node,
                query,
                token
            ),
            (nameof(ISharedKeyGrid.GetEvidenceAsync), _) => Task.FromResult(_grid.ShownEvidence()),
            ("get_SharedKeys", _) => SharedKeys(),
            _ => throw new NotSupportedException(targetMethod?.Name),
        };

    private ISharedKeyGrid SharedKeys()
    {
        var keys = Create<ISharedKeyGrid, ShownSites>();
        ((ShownSites)keys)._grid = this;
        return keys;
    }

    private Outcome<SharedKeyEvidence> ShownEvidence()
    {
        var writer = new WireWriter();
        KeyEvidence.Write(writer, Evidence);
        return new SharedKeyEvidence(default, writer.ToArray(), []);
    }

    private async Task<Outcome<ClusterRecords>> RecordsAsync(uint site)
    {
        if (Down.Contains(site))
            return new Refusal(RefusalCode.GridUnavailable, $"site {site} is down");

        var history = await _enclaves[$"{site}/1"].AskAsync(new ClusterHistoryCall());
        var records = history.Records.Select(record => new ClusterRecord(
            record.Request,
            [.. record.Approvals.Select(approval => new RequestApproval(approval.Certificate, approval.Signature))],
            record.Document
        ));
        return new ClusterRecords(history.Policies, [.. records]);
    }

    private async Task<Outcome<DeviceStatement>> StateAsync(NodeId node, StateQuery query, CancellationToken cancellationToken)
    {
        var site = node.Cluster.Number;
        if (Paused.Contains(site))
        {
            await Task.Delay(TimeSpan.FromMinutes(2), cancellationToken);
            Assert.Fail($"the client waited for site {site}");
        }

        Questions++;
        if (Silent.Contains(node))
            return new Refusal(RefusalCode.EnclaveDetached, $"node {node} is down");
        var said = await _enclaves[node].AskAsync(new StateCall(query));
        if (!Lies.TryGetValue(site, out var lie) && !NodeLies.TryGetValue(node, out lie))
            return new DeviceStatement(said.Statement, said.Certificate, said.Signature);

        var state = StateStatement.Parse(said.Statement.Span).Value;
        var lied = (state with { Key = lie(state.Key!) }).ToBytes();
        return new DeviceStatement(lied, said.Certificate, _enclaves[node].Inside.State.Identity!.Key!.Sign(lied));
    }
}
