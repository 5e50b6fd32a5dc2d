using VaultGrid.Protocols.Frost;

namespace VaultGrid.Enclave.Tests;

/// <summary>A coordinator can't bring back a replaced policy by showing it to nodes that are about to get a share.</summary>
public sealed class PlannedPolicyTests(ResharingSite site) : IClassFixture<ResharingSite>
{
    private static readonly string[] NewHolders = ["1/5", "1/6"];
    private static readonly string[] NextHolders = ["1/3", "1/4", .. NewHolders];

    private SharedGrid Shared => site.Shared;

    [Theory]
    [InlineData("replaced"), InlineData("in force"), InlineData("none")]
    public async Task Removed_quorum_does_not_sign_after_a_resharing(string named)
    {
        var key = await HandedOverAsync();
        var id = named switch
        {
            "replaced" => CeremonyId.Under(key.First.Hash()),
            "in force" => CeremonyId.Under(key.InForce),
            _ => Hash256.Sha256(key.Name.AsSpan()),
        };

        var reshare = await Shared.Reshare(key.Version, key.Old, NextHolders, 1).WithId(id).RunAsync();

        Assert.False(reshare.Coordinator.Certified is { } next && await RemovedQuorumSignsAsync(key, next));
        Assert.Empty(reshare.Done);
    }

    [Fact]
    public async Task Key_that_was_told_during_the_resharing_gets_no_share_under_a_replaced_policy()
    {
        var key = await HandedOverAsync();
        var reshare = await Shared.Reshare(key.Version, key.Evidence, NextHolders, 1).OpenAsync();
        foreach (var node in NewHolders)
            await TellAsync(node, key.Version, key.Old);

        await reshare.CarryAsync();

        Assert.False(await RemovedQuorumSignsAsync(key, reshare.Certified));
        Assert.Equal(RefusalCode.StateStale, reshare.Refusals["1/5"].Code);
        await TellAsync("1/5", key.Version, key.Evidence);
        await TellAsync("1/5", reshare.Certified, key.Evidence);
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, reshare.Certified, "1/3", "1/5"));
    }

    [Fact]
    public async Task Share_is_repaired_only_under_the_policy_in_force()
    {
        var key = await HandedOverAsync();
        var reshare = Shared.Reshare(key.Version, key.Evidence, NextHolders, 1);
        reshare.Silent.Add("1/6");
        var next = (await reshare.RunAsync()).Certified;
        await TellAsync("1/6", next, key.Old);
        Task<TestCeremony> RepairAsync(Hash256 id) => Shared.Repair(next, "1/6", "1/3", "1/5").WithId(id).RunAsync();

        var unnamed = await RepairAsync(Hash256.Sha256(key.Name.AsSpan()));
        var replaced = await RepairAsync(CeremonyId.Under(key.First.Hash()));
        var unknown = await RepairAsync(CeremonyId.Under(key.InForce));

        Assert.Equal(ShareState.Missing, (await Shared.ShareAsync("1/6", key.Name)).State);
        Assert.All([unnamed, replaced, unknown], repair => Assert.Empty(repair.Done.Intersect(["1/6"])));
        await TellAsync("1/6", next, key.Evidence);
        await RepairAsync(CeremonyId.Under(key.InForce));
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, next, NewHolders));
    }

    [Fact]
    public async Task Resharing_that_others_began_before_a_change_is_finished()
    {
        var key = await HandedOverAsync(at: ["1/3", "1/4"]);

        var reshare = await Shared.Reshare(key.Version, key.Old, NextHolders, 1).RunAsync();

        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, reshare.Certified, "1/3", "1/4"));
    }

    private async Task TellAsync(string node, CertifiedVersion version, KeyEvidence evidence) =>
        await Shared[node].AskAsync(new LearnVersionCall(version, evidence, default, []));

    // A key whose first two administrators were removed, at all holders unless others are named.
    private async Task<HandedOver> HandedOverAsync(string[]? at = null)
    {
        var first = Shared.Policy(KeyKind.Ed25519, site.NextName());
        var made = await Shared.Generate(KeyKind.Ed25519, policy: first, nodes: HolderSite.Holders).RunAsync();
        var next = first.Next() with { Admins = [first.Admins[2]], Quorum = 1 };
        var change = Shared.Grid.Approved(Shared.Grid.ChangePolicy(made.Key, first, next), next.ToUtf8());
        foreach (var holder in at ?? HolderSite.Holders)
            await Shared[holder].AskAsync(change);
        return new HandedOver(made.Certified, first, next.Hash(), await Shared["1/4"].AskAsync(new DescribeKeyCall(made.Key)));
    }

    private async Task<bool> RemovedQuorumSignsAsync(HandedOver key, CertifiedVersion version)
    {
        var message = SharedSigningTests.Message(KeyKind.Ed25519);
        var request = Shared.Grid.Approved(Shared.Grid.Sign(key.Name, key.First, message, "m"));
        var session = await new SharedSession(Shared, version, FrostProtocol.Name, NewHolders).PlanAsync(
            SessionPurpose.Request,
            Hash256.Sha256(request.Request.Span).AsSpan().ToArray()
        );
        if ((await Shared["1/5"].TryAsync(session.Opening(request.Request, request.Approvals))).Refusal is not null)
            return false;
        await session.OpenAsync(request.Request, request.Approvals);
        return !(await session.SignAsync("1/5", request.Request)).Signature.IsEmpty;
    }

    private sealed record HandedOver(CertifiedVersion Version, KeyPolicy First, Hash256 InForce, KeyEvidence Evidence)
    {
        public Hash256 Name => Version.Version.Key;

        public KeyEvidence Old => Evidence with { Changes = [] };
    }
}

/// <summary>Six enclaves: four hold each test's key, and two are to.</summary>
public sealed class ResharingSite : IAsyncLifetime
{
    private int _names;

    internal SharedGrid Shared { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Shared = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 6);

    public ValueTask DisposeAsync() => Shared.DisposeAsync();

    internal string NextName() => $"key-{++_names}";
}
