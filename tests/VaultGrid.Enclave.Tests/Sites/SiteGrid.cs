using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>Five sites of one pinned enclave each, with two administrators of their own. Site n has the node n/1.</summary>
public sealed class SiteGrid : IAsyncLifetime
{
    private readonly Dictionary<uint, (ForgedCertificate[] People, KeyPolicy Policy)> _sites = [];
    private int _names;
    private uint _together = 1;

    internal static string[] Holders { get; } = ["1/1", "2/1", "3/1", "4/1"];

    internal SharedGrid Shared { get; private set; } = null!;

    internal TestGrid Grid => Shared.Grid;

    internal TestNode this[uint site] => Shared[$"{site}/1"];

    public async ValueTask InitializeAsync()
    {
        Shared = await SharedGrid.StartAsync(clusters: 5, nodesPerCluster: 1);
        for (uint site = 1; site <= 5; site++)
        {
            ForgedCertificate[] people = [Admin((10 * site) + 1), Admin((10 * site) + 2)];
            _sites[site] =
                site > 1 && site <= _together ? _sites[1] : (people, TestGrid.Policy(KeyId.Provisioning, 2, people, Grid.AdminPolicy));
            await HandOverAsync(site);
        }
    }

    public ValueTask DisposeAsync() => Shared.DisposeAsync();

    /// <summary>Sites of a test's own, of which the first so many have the same administrators.</summary>
    internal static async Task<SiteGrid> StartAsync(uint together = 1)
    {
        var sites = new SiteGrid { _together = together };
        await sites.InitializeAsync();
        return sites;
    }

    internal static Request RequestOf(PerformCall call) => RequestDocument.Parse(call.Request.Span).Value.Request;

    internal ForgedCertificate Admin(uint number) => Grid.Leaf(Grid.AdminCa, CertificateIdentity.Admin(number));

    internal IReadOnlyList<ForgedCertificate> AdminsOf(uint site) => _sites[site].People;

    internal KeyPolicy PolicyOf(uint site) => _sites[site].Policy;

    /// <summary>A request under each of its clusters' own administrators, approved by some sites.</summary>
    internal PerformCall Approved(Request request, params uint[] by)
    {
        Hash256[] policies = [.. (request.Clusters?.All ?? [request.Cluster]).Select(cluster => PolicyOf(cluster.Number).Hash())];
        var document = RequestDocument.Of(request with { Policy = policies[0], Policies = ClusterPolicies.Of(policies) });
        return ApprovedBy(new PerformCall(document.Utf8, [], default), by);
    }

    /// <summary>A request that names one site's administrators for all its clusters, approved by them.</summary>
    internal PerformCall Alone(Request request, uint site) =>
        ApprovedBy(new PerformCall(RequestDocument.Of(request with { Policy = PolicyOf(site).Hash() }).Utf8, [], default), site);

    internal PerformCall ApprovedBy(PerformCall call, params uint[] by) =>
        call with
        {
            Approvals = [.. by.SelectMany(AdminsOf).Select(admin => TestGrid.ApproveBytes(Hash256.Sha256(call.Request.Span), admin))],
        };

    internal async Task<TestCeremony> KeyAsync(KeyKind kind = KeyKind.Ed25519) => await Generate(kind, 1, 2, 3, 4).RunAsync();

    internal TestCeremony Generate(KeyKind kind, params uint[] by) => Generate(kind, Holders, by);

    internal TestCeremony Generate(KeyKind kind, string[] nodes, params uint[] by)
    {
        var policy = Shared.Policy(kind, $"key-{++_names}");
        var holders = HolderSet.Of(nodes.Select(NodeId.Parse), 1).Value;
        var approved = Approved(Shared.GenerateRequest(policy, kind, holders) with { Devices = DevicesOf(nodes) }, by);
        return Carrying(Shared.Generate(kind, policy: policy, nodes: nodes).Plan, approved with { Document = policy.ToUtf8() });
    }

    internal TestCeremony Refresh(CertifiedVersion current, params uint[] by) =>
        Shared.Refresh(current, Approved(RequestOf(Shared.RefreshRequest(current)), by));

    internal Task<TestCeremony> ReshareAsync(CertifiedVersion current, KeyEvidence evidence, string[] nodes, params uint[] by) =>
        ReshareAsync(current, evidence, nodes, request => Approved(request, by));

    internal async Task<TestCeremony> ReshareAsync(
        CertifiedVersion current,
        KeyEvidence evidence,
        string[] nodes,
        Func<Request, PerformCall> approve
    )
    {
        var like = Shared.Reshare(current, evidence, nodes, 1);
        var opening = await like.OpeningAsync();
        var request = (ReshareKeyRequest)RequestDocument.Parse(opening.Request.Span).Value.Request with { Devices = DevicesOf(nodes) };
        return Carrying(like.Plan, approve(request) with { Document = opening.Document });
    }

    /// <summary>The same plan and request with the approvals of other sites.</summary>
    internal async Task<TestCeremony> ApprovedByAsync(TestCeremony ceremony, params uint[] by)
    {
        var opening = await ceremony.OpeningAsync();
        return Carrying(ceremony.Plan, ApprovedBy(new PerformCall(opening.Request, [], opening.Document), by));
    }

    /// <summary>Gives a site's node a fresh device that knows no key.</summary>
    internal async Task<KeyHolder> ReplaceAsync(uint site)
    {
        await Shared.Enclaves.ReplaceAsync($"{site}/1");
        await HandOverAsync(site);
        return await Shared.LearnDeviceAsync($"{site}/1");
    }

    /// <summary>Hands a cluster that had site 1's administrators over to its own.</summary>
    internal async Task SplitOffAsync(uint site)
    {
        ForgedCertificate[] people = [Admin((10 * site) + 1), Admin((10 * site) + 2)];
        var next = TestGrid.Policy(KeyId.Provisioning, 2, people, PolicyOf(site));
        var change = Grid.ChangeAdmins(PolicyOf(site), next) with { Cluster = new ClusterId(site) };
        await this[site].AskAsync(Alone(change, site) with { Document = next.ToUtf8() });
        _sites[site] = (people, next);
    }

    internal void Pass(TimeSpan time)
    {
        Shared.Enclaves.Time.Advance(time);
        Grid.Now = Shared.Enclaves.Time.GetUtcNow();
    }

    private NamedDevices DevicesOf(IEnumerable<string> nodes) => NamedDevices.Of(nodes.Select(node => Shared.Holder(node).Device));

    private TestCeremony Carrying(CeremonyPlan plan, PerformCall approved) =>
        new(Shared, plan with { Request = Hash256.Sha256(approved.Request.Span) }, approved, dealersFaulty: 1);

    private async Task HandOverAsync(uint site)
    {
        var change = Grid.ChangeAdmins(Grid.AdminPolicy, PolicyOf(site)) with { Cluster = new ClusterId(site) };
        await this[site].AskAsync(Grid.Approved(change, PolicyOf(site).ToUtf8()));
        var record = await Pinning.RecordAsync(this[site].Inside.State.Membership, this[site]);
        await this[site]
            .AskAsync(Approved(Grid.ChangeMembership(record, record.Predecessor, site), site) with { Document = record.ToUtf8() });
    }
}
