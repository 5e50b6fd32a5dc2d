using VaultGrid.Grains.SharedKeys;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>What tests of the catalogue ask and do about a key across sites.</summary>
internal static class SiteKeys
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>A key that all four sites hold. On a busy machine a ceremony may go on without one, which is then repaired.</summary>
    public static async Task<(Hash256 Key, KeyPolicy Policy)> MakeHeldAsync(this TestSites sites, string name, int at = 1)
    {
        var (key, policy) = await sites.MakeKeyAsync(name, KeyKind.Ed25519, at);
        await sites.AllHoldAsync(at, key);
        return (key, policy);
    }

    /// <summary>Until every holder has its share of the version in force.</summary>
    public static Task AllHoldAsync(this TestSites sites, int at, Hash256 key) => VaultSite.UntilAsync("all hold the key", async () =>
        {
            var lacking = (await sites.StatusAsync(at, key)).Holders.Where(holder => holder.State != "held").ToList();
            foreach (var holder in lacking)
                _ = await sites[at].Grid.SharedKeys.RepairAsync(key, holder.Node, Cancellation);
            return lacking.Count == 0;
        });

    /// <summary>Starts a site's enclave again. No ceremony of the next test is to stumble over its old session key.</summary>
    public static async Task StartEnclaveAsync(this TestSites sites, int site)
    {
        await sites[site].Enclaves[0].StartAsync();
        foreach (var node in sites.Nodes)
            sites[(int)node.Cluster.Number].Service<SharedKeyDesk>().Keys.Forget(sites.Nodes[site - 1]);
    }

    /// <summary>The key as a site tells it.</summary>
    public static async Task<SharedKeyStatus> StatusAsync(this TestSites sites, int at, Hash256 key) =>
        (await sites[at].Grid.SharedKeys.GetAsync(key, Cancellation)).Value;

    /// <summary>What a site's enclave says itself.</summary>
    public static async Task<ShareStatement> ShareAsync(this TestSites sites, int site, Hash256 key) =>
        ShareStatement.Parse((await sites[site].AskAsync(sites.Nodes[site - 1], new DescribeShareCall(key))).Value.Statement.Span).Value;

    /// <summary>Has a site look after the key, as its timer does, until something is so.</summary>
    public static Task TendUntilAsync(this TestSites sites, int at, Hash256 key, string what, Func<Task<bool>> isSo) =>
        Wait.UntilAsync(
            what,
            async () =>
            {
                if (await isSo())
                    return true;
                _ = await sites[at].Grid.SharedKeys.GetAsync(key, Cancellation);
                await sites[at].Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
                return await isSo();
            },
            VaultSite.Patience,
            TimeSpan.FromMilliseconds(200)
        );

    /// <summary>Until a site's own holder has its share of a version.</summary>
    public static Task HoldsAsync(this TestSites sites, int site, Hash256 key, uint version) =>
        sites.TendUntilAsync(site, key, $"site {site} holds version {version}", async () =>
            (await sites[site].AskAsync(sites.Nodes[site - 1], new DescribeShareCall(key)))
                .Then(signed => ShareStatement.Parse(signed.Statement.Span))
                .Is(out var said, out _)
            && (said.State, said.Certified.Version.Number) == (ShareState.Held, version)
        );

    public static async Task<RefreshKeyRequest> RefreshAsync(this TestSites sites, int at, Hash256 key) =>
        sites.Across(sites[at].RefreshShared(await sites[at].VersionAsync(key)));

    public static async Task<ReshareKeyRequest> ReshareAsync(this TestSites sites, int at, Hash256 key, params NodeId[] holders) =>
        sites.Across(sites[at].ReshareShared(await sites[at].VersionAsync(key), holders)) with
        {
            Devices = await sites.DevicesAsync(holders),
        };

    /// <summary>A request for the next policy, which differs by its time between refreshes.</summary>
    public static (ChangePolicyRequest Request, KeyPolicy Next) ChangePolicy(
        this TestSites sites,
        Hash256 key,
        KeyPolicy policy,
        int days = 30
    )
    {
        var next = policy with { Number = policy.Number + 1, Predecessor = policy.Hash(), Refresh = TimeSpan.FromDays(days) };
        return (sites.Admins.ChangePolicy(key, policy, next) with { Clusters = TestSites.ClustersOf(sites.Nodes) }, next);
    }

    /// <summary>Gives a site's node a fresh enclave, and answers the request that makes it the holder.</summary>
    public static async Task<RepairShareRequest> LoseDeviceAsync(this TestSites sites, int site, Hash256 key)
    {
        var (node, enclave) = (sites.Nodes[site - 1], sites[site].Enclaves[0]);
        var old = (await sites.DevicesAsync([node])).Keys[0];
        await enclave.KillAsync();
        enclave.Fresh();
        await sites.StartEnclaveAsync(site);
        await sites[site].CertifyAsync(node);
        var members = TestGrid.Membership([1], cluster: node.Cluster.Number);
        var founding = sites.Admins.ChangeMembership(members, cluster: node.Cluster.Number);
        await sites[site].DoAsync(founding with { Policy = sites.Offices.PolicyOf(site).Hash() }, members.ToUtf8());
        return sites.Across(sites[site].ReplaceShared(key, node, (old, (await sites.DevicesAsync([node])).Keys[0])));
    }

    /// <summary>Starts a site with an empty database, and publishes the authorities.</summary>
    public static async Task WipeAsync(this TestSites sites, int site)
    {
        await sites[site].RestartSiloAsync(isLost: true);
        Assert.Null((await sites[site].Grid.PublishAuthoritiesAsync(VaultSite.Pem(sites[site].Authorities), Cancellation)).Refusal);
        await sites.HealAsync();
    }

    /// <summary>Has a site answer no other.</summary>
    public static void TakeDown(this TestSites sites, int site) =>
        sites.Incoming(site).Answer = (_, _) => Refusing(RefusalCode.EnclaveDetached);

    public static Task<Answer<EnclaveReply>> Refusing(RefusalCode code) =>
        Task.FromResult<Answer<EnclaveReply>>(new Refusal(code, "so it says"));

    /// <summary>A site's answer with another statement under the old signature.</summary>
    public static Answer<EnclaveReply> Altered(Answer<EnclaveReply> answer, Func<ReadOnlyMemory<byte>, byte[]> alter)
    {
        if (answer.Value is not { } reply)
            return answer;
        var reader = new WireReader(reply.Body.Span);
        var writer = new WireWriter();
        var signed = SignedStatement.Read(ref reader);
        SignedStatement.Write(writer, signed with { Statement = alter(signed.Statement) });
        return new EnclaveReply(writer.ToArray());
    }
}
