using System.Security.Cryptography;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Certified strangers in ceremonies and sessions. Each stranger is a real enclave under a listed number, kept at the record of version 1.
/// </summary>
[Long]
public sealed class NamedHolderTests
{
    private static readonly string[] AcrossClusters = ["1/1", "1/2", "2/1"];

    [Fact]
    public async Task A_stranger_of_the_own_cluster_gets_no_share_of_a_new_key()
    {
        await using var grid = await PinnedAsync(clusters: 1, nodes: 3);
        Assert.Equal(3, (await grid.Generate(KeyKind.Ed25519).RunAsync()).Done.Count);
        await ImpersonateAsync(grid, "1/3");

        var ceremony = grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "next"));

        await grid["1/1"].RefusesAsync(RefusalCode.NodeNotMember, await ceremony.OpeningAsync(), "another device key for node 1/3");
    }

    [Fact]
    public async Task A_stranger_gets_no_share_in_a_resharing()
    {
        await using var grid = await PinnedAsync(clusters: 1, nodes: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "1/3"]).RunAsync();
        await ImpersonateAsync(grid, "1/4");

        var reshare = grid.Reshare(first.Certified, first.Evidence, grid.All, 1);

        await grid["1/1"].RefusesAsync(RefusalCode.NodeNotMember, await reshare.OpeningAsync());
    }

    [Fact]
    public async Task Holders_of_another_cluster_are_the_devices_that_the_request_names()
    {
        await using var grid = await PinnedAsync(clusters: 2, nodes: 2);
        var unnamed = grid.Generate(KeyKind.Ed25519, nodes: AcrossClusters);
        await grid["1/1"].RefusesAsync(RefusalCode.RequestMalformed, await unnamed.OpeningAsync(), "must name the device key of 2/1");

        var devices = NamedDevices.Of(AcrossClusters.Select(id => grid.Holder(id).Device));
        Assert.Equal(3, (await Generate(grid, "named", devices).RunAsync()).Done.Count);

        await ImpersonateAsync(grid, "2/1");
        await grid["1/1"]
            .RefusesAsync(RefusalCode.SessionMismatch, await Generate(grid, "next", devices).OpeningAsync(), "other device keys");
    }

    [Fact]
    public async Task A_key_that_strangers_made_for_an_approved_request_is_not_taken()
    {
        await using var grid = await PinnedAsync(clusters: 1, nodes: 4);
        var real = await WithoutFirstAsync(grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "real")));
        await ImpersonateAsync(grid, "1/2", "1/3", "1/4");
        var forged = await WithoutFirstAsync(grid.Generate(KeyKind.Ed25519));

        await grid["1/1"].RefusesAsync(RefusalCode.NodeNotMember, new LearnVersionCall(forged.Certified, forged.Evidence, default, []));
        await grid["1/1"].AskAsync(new LearnVersionCall(real.Certified, real.Evidence, default, []));
        Assert.Equal(ShareState.Missing, (await grid.ShareAsync("1/1", real.Key)).State);
    }

    [Fact]
    public async Task A_planted_key_makes_no_holder_unless_administrators_approved_it_by_its_hash()
    {
        await using var grid = await PinnedAsync(clusters: 1, nodes: 4);
        await ImpersonateAsync(grid, "1/2", "1/3", "1/4");
        var planted = await grid.Generate(KeyKind.Ed25519, nodes: ["1/2", "1/3", "1/4"]).RunAsync();
        await grid["1/1"].AskAsync(new LearnVersionCall(planted.Certified, planted.Evidence, default, []));
        var reshare = await WithoutFirstAsync(grid.Reshare(planted.Certified, planted.Evidence, grid.All, 1));
        var approved = await reshare.OpeningAsync();

        await grid["1/1"].RefusesAsync(RefusalCode.NodeNotMember, new LearnVersionCall(reshare.Certified, null, default, []));
        await grid["1/1"].AskAsync(new LearnVersionCall(reshare.Certified, null, approved.Request, approved.Approvals));
    }

    [Fact]
    public async Task A_holder_does_not_give_up_its_share_for_a_version_of_unnamed_holders()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "1/3", "1/4"]).RunAsync();
        var reshare = await WithoutFirstAsync(grid.Reshare(first.Certified, first.Evidence, ["2/1", "2/2", "2/3"], 1));
        var approved = await reshare.OpeningAsync();
        await Pinning.PinAsync(grid["1/1"]);

        var version = new LearnVersionCall(reshare.Certified, null, approved.Request, approved.Approvals);

        await grid["1/1"].RefusesAsync(RefusalCode.RequestMalformed, version, "must name the device key");
    }

    [Fact]
    public async Task A_stranger_of_another_cluster_is_no_witness_of_a_policy_of_a_key_that_one_cluster_holds()
    {
        await using var grid = await PinnedAsync(clusters: 2, nodes: 3);
        var key = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "1/3"]).RunAsync();
        var first = grid.Policy(KeyKind.Ed25519);
        var next = first with { Number = 2, Predecessor = first.Hash(), Quorum = 1 };
        var change = grid.Grid.Approved(grid.Grid.ChangePolicy(key.Key, first, next), next.ToUtf8());
        var record = await grid["1/2"].RecordOfAsync(change);

        await grid["1/1"].RefusesAsync(RefusalCode.NodeForeign, new LearnCall([grid.Grid.Stranger("2/1").Witnesses(change, record.Time)]));
        await grid["1/1"].AskAsync(new LearnCall([record]));
    }

    [Fact]
    public async Task A_stranger_of_the_own_cluster_is_in_no_session()
    {
        await using var grid = await PinnedAsync(clusters: 1, nodes: 3);
        var key = await grid.Generate(KeyKind.Ed25519).RunAsync();
        await ImpersonateAsync(grid, "1/2");
        var participants = await grid.DirectoryAsync([grid.Holder("1/1"), grid.Holder("1/2")]);

        var plan = new SessionPlan("frost", 1, Hash256.Sha256([1]), key.Key, 1, SessionPurpose.Presign, default, participants);

        await grid["1/1"].RefusesAsync(RefusalCode.NodeNotMember, new OpenSessionCall(plan, default, []));
    }

    [Fact]
    public async Task A_stranger_of_another_cluster_is_in_no_session()
    {
        await using var grid = await PinnedAsync(clusters: 2, nodes: 2);
        var key = await Generate(grid, "named", NamedDevices.Of(AcrossClusters.Select(id => grid.Holder(id).Device))).RunAsync();
        await grid["1/1"].AskAsync(await OpeningAsync(1));

        await ImpersonateAsync(grid, "2/1");

        await grid["1/1"].RefusesAsync(RefusalCode.SessionMismatch, await OpeningAsync(2), "another device key of node 2/1");

        async Task<OpenSessionCall> OpeningAsync(byte session)
        {
            var participants = await grid.DirectoryAsync([grid.Holder("1/1"), grid.Holder("2/1")]);
            var (protocol, id) = (KeyKind.Ed25519.Protocol()!, Hash256.Sha256([session]));
            return new(new SessionPlan(protocol, 1, id, key.Key, 1, SessionPurpose.Presign, default, participants), default, []);
        }
    }

    [Fact]
    public async Task Pinned_clusters_sign_with_a_dealt_key_and_take_no_packet_without_its_proof()
    {
        await using var grid = new ThresholdGrid(clusters: 2);
        await grid.StartAsync();
        var deal = await grid.PlantAsync(threshold: 2);
        Task<TestSession> PlanAsync() => TestSession.PlanAsync(grid, deal, ["1/1", "2/1"], request: null, audit: [1]);

        // Until it is pinned, the first cluster seals its packets as a stranger could: with a certified key and without P.
        await Pinning.PinAsync(grid["2/1"]);
        var session = await PlanAsync();
        await session.OpenAsync();
        var packet = session.Waiting.Single();
        var step = new StepSessionCall(session.Plan.Session, packet.Round, [packet], default, []);
        Refused.With(RefusalCode.SessionMismatch, await grid["2/1"].TryAsync(step), "by a holder of the key");

        await Pinning.PinAsync(grid["1/1"]);
        Assert.NotNull(await (await PlanAsync()).SignAsync());

        using var destroyed = Moment.Closed(((DealtShare)grid["1/1"].Inside.Key(deal.Key).Material).Secret);
        Refused.With(RefusalCode.KeyUnknown, await grid["1/1"].TryAsync((await PlanAsync()).Opening), "was destroyed");
    }

    [Fact]
    public async Task The_proof_of_a_session_is_derived_from_P_and_the_header()
    {
        await using var grid = new ThresholdGrid(clusters: 2);
        await grid.StartAsync();
        var deal = await grid.PlantAsync(threshold: 2);
        var node = grid["1/1"].Inside;
        var plan = (await TestSession.PlanAsync(grid, deal, ["1/1", "2/1"], request: null)).Plan;
        var header = node.Sessions.Check(plan, node.State).Value.Header;

        var expected = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            deal.PartOf(new ClusterId(2))[^TestDeal.Paillier.Modulus.Length..],
            32,
            Hash256.Sha256(header.Bytes).ToArray(),
            "VaultGrid/v1/session-proof"u8.ToArray()
        );

        Assert.Equal(expected, ((DealtShare)node.Key(deal.Key).Material).SessionProof(header).Value);
    }

    private static async Task<SharedGrid> PinnedAsync(int clusters, int nodes)
    {
        var grid = await SharedGrid.StartAsync(clusters, nodes);
        foreach (var cluster in grid.All.Select(id => grid[id]).GroupBy(node => node.Id.Cluster))
            await Pinning.PinAsync([.. cluster]);
        return grid;
    }

    private static async Task ImpersonateAsync(SharedGrid grid, params string[] nodes)
    {
        foreach (var node in nodes)
        {
            await grid.Enclaves.ReplaceAsync(node);
            await grid.LearnDeviceAsync(node);
        }
    }

    private static Task<TestCeremony> WithoutFirstAsync(TestCeremony ceremony)
    {
        ceremony.Silent.Add("1/1");
        return ceremony.RunAsync();
    }

    private static TestCeremony Generate(SharedGrid grid, string name, NamedDevices devices)
    {
        var policy = grid.Policy(KeyKind.Ed25519, name);
        var request = grid.GenerateRequest(policy, KeyKind.Ed25519, HolderSet.Of(AcrossClusters.Select(NodeId.Parse), 1).Value);
        var approved = grid.Grid.Approved(request with { Devices = devices }, policy.ToUtf8());
        var plan = grid.Generate(KeyKind.Ed25519, nodes: AcrossClusters).Plan with { Request = Hash256.Sha256(approved.Request.Span) };
        return new TestCeremony(grid, plan, approved);
    }
}
