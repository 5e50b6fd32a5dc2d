using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests;

/// <summary>How a grid comes by its rights, and who changes them.</summary>
[OnLoop]
public sealed class RightsChangeTests
{
    private const string Open = "VaultGrid:Grains:Rights:OpenUntilApproved";

    private static readonly ClusterId One = new(1),
        Two = new(2);

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task A_new_grid_is_its_founders_and_one_that_lost_its_database_nobodys()
    {
        await using var site = await VaultSite.StartAsync(2);
        var (node, provisioning) = (
            site.Enclaves[0].Node,
            new NodeProvisioning("p256", site.Admins.Root.Der, [site.Admins.AdminPolicy.ToUtf8()])
        );
        Assert.Equal("closed", await StateAsync(site));
        Assert.Equal(RefusalCode.CallerRefused, (await site.As("operator/1").ProvisionNodeAsync(node, provisioning, Cancellation)).Code());
        Assert.Null((await site.As("client/ops").ProvisionNodeAsync(node, provisioning, Cancellation)).Refusal);
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await site.As("client/second").ProvisionNodeAsync(node, provisioning, Cancellation)).Code()
        );
        await site.CertifyAsync(node);
        await site.MakeMembersAsync(1);
        await site.MakeKeyAsync();
        Assert.Equal("founded", await StateAsync(site));
        Assert.Equal((true, false), (await SeesAsync(site.As("client/ops")), await SeesAsync(site.As("client/second"))));
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await site.As("client/ops").AssignClusterAsync(One, new ClusterAssignment("acme"), Cancellation)).Code()
        );

        // The node with the keys is away, and a spare one is fresh.
        var (request, document) = await site.NextRightsAsync("grant all to client/second on grid");
        await site.Enclaves[0].KillAsync();
        await site.RestartSiloAsync(isLost: true);
        Assert.Equal(
            RefusalCode.EnclaveDetached,
            (await site.As("client/second").PublishAuthoritiesAsync(VaultSite.Pem(site.Authorities), Cancellation)).Code()
        );
        await site.Enclaves[0].StartAsync();
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await site.As("client/second").PublishAuthoritiesAsync(VaultSite.Pem(site.Authorities), Cancellation)).Code()
        );
        Assert.Equal(RefusalCode.CallerRefused, (await site.ExecuteAsAsync("client/second", request, document)).Code());
        Assert.Empty((await site.As("client/second").GetNodeAsync(node, Cancellation)).Value.Keys);

        await site.RestartSiloAsync(isLost: false, (Open, "true"));
        Assert.Equal("open", await StateAsync(site));
        await site.RestartSiloAsync(isLost: false, (Open, "false"), ("VaultGrid:Grains:Rights:Founder", "ops"));
        Assert.Null((await site.As("client/ops").PublishAuthoritiesAsync(VaultSite.Pem(site.Authorities), Cancellation)).Refusal);
        Assert.Equal((true, false), (await SeesAsync(site.As("client/ops")), await SeesAsync(site.As("client/second"))));
        (await site.ExecuteAsAsync("client/ops", request, document)).EnsureDone();
        await site.RestartSiloAsync(isLost: false, (Open, "true"));
        Assert.Equal("approved", await StateAsync(site));
    }

    [Fact]
    public async Task A_grid_that_exists_is_open_until_the_quorum_of_its_first_cluster_says_otherwise()
    {
        await using var site = await VaultSite.StartClustersAsync(2, 1);
        await site.MakeKeyAsync();
        var anybody = site.As("client/anybody");
        Assert.Equal("open", await StateAsync(site));
        Assert.Null((await anybody.AssignClusterAsync(Two, new ClusterAssignment("nova"), Cancellation)).Refusal);
        Assert.Null((await site.As("operator/1").Trusts.ListTrustsAsync(new TrustQuery(), Cancellation)).Refusal);
        Assert.False(await SeesAsync(site.As("operator/1")));

        var (request, document) = await site.NextRightsAsync(
            "assign cluster 1 to acme max-keys 1",
            "administrators of cluster 2",
            "grant operate to client/lists on grid"
        );
        var (rival, nowhere) = (
            await site.NextRightsAsync("grant all to client/* on grid"),
            await site.NextRightsAsync("administrators of cluster 9")
        );
        var (submission, approvals) = site.Approved(request, document);
        Assert.Equal(RefusalCode.ApprovalQuorum, (await anybody.ExecuteApprovedAsync(submission, [approvals[0]], Cancellation)).Code());
        Assert.Equal(
            RefusalCode.RequestCluster,
            (await site.ExecuteAsync(request with { Id = site.Admins.NextId(), Cluster = Two }, document)).Code()
        );
        Assert.Equal(
            RefusalCode.RequestMalformed,
            (await site.ExecuteAsync(request with { Id = site.Admins.NextId() }, rival.Document)).Code()
        );
        Assert.Equal(RefusalCode.ClusterUnknown, (await site.ExecuteAsync(nowhere.Request, nowhere.Document)).Code());
        Assert.True(await SeesAsync(anybody));

        // Its relay has just asked, and all the same knows better once the change is acknowledged.
        var done = (await anybody.ExecuteApprovedAsync(submission, approvals, Cancellation)).EnsureDone();
        Assert.False(await SeesAsync(anybody));
        Assert.Equal(RefusalCode.StateConflict, (await site.ExecuteAsync(rival.Request, rival.Document)).Code());
        Assert.Null((await site.Grid.GetAuditLogAsync(One, Cancellation)).Refusal);
        Assert.Contains((await site.Grid.ListAuditAsync(One, new PageQuery(), Cancellation)).Value.Items, entry =>
            entry.Request == done.Hash && entry.Outcome == AuditEntry.Done
        );

        var second = site.Admins.KeyPolicy("second");
        Assert.Equal(RefusalCode.KeyLimit, (await site.ExecuteAsync(site.Admins.CreateKey(second), second.ToUtf8())).Code());
        Assert.Null((await site.Grid.GetClusterAsync(Two, Cancellation)).Value.Assignment);
        (request, document) = await site.NextRightsAsync();
        Assert.Equal(RefusalCode.RequestCluster, (await site.ExecuteAsync(request with { Cluster = One }, document)).Code());

        // The approving cluster is lost.
        await site.Enclave("2/1").KillAsync();
        await site.RestartSiloAsync(isLost: false, ("VaultGrid:Grains:Rights:ApprovingCluster", "1"));
        (request, document) = await site.NextRightsAsync();
        (await site.ExecuteAsAsync("client/lists", request, document)).EnsureDone();
    }

    [Fact]
    public async Task A_new_CA_waits_for_the_administrators_and_holds_up_no_list()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 1);
        await site.ChangeRightsAsync();
        var (admins, ops) = (site.Admins, site.As("client/ops"));
        var added = admins.Leaf(admins.DeviceCa, CertificateIdentity.ClusterAuthority(Two));
        var lists = AuthorityBundle.Parse(admins.Bundle(admins.RelayCa.List(2, admins.Start), added.List(1, admins.Start))).Value;
        var bundle = new AuthorityFile((lists with { Certificates = lists.Certificates.Add(added.Der) }).ToPem());
        async Task<(ulong? Relays, ulong? Added)> KnownAsync()
        {
            var known = TrustedAuthorities
                .Of(AuthorityBundle.ParsePem((await ops.GetAuthoritiesAsync(Cancellation)).Value.Pem).Value, admins.Now)
                .Value;
            return (
                known.ListNumber(CertificateRole.RelayCa, null, admins.Now),
                known.ListNumber(CertificateRole.ClusterCa, Two, admins.Now)
            );
        }

        var node = (await ops.GetNodeAsync(site.Enclaves[0].Node, Cancellation)).Value;
        Assert.Equal(
            RefusalCode.CallerRefused,
            (await ops.CertifyNodeAsync(node.Node, new NodeCertification(node.Certificate!.Value, bundle), Cancellation)).Code()
        );
        Assert.Contains(
            "'authority ca/cluster/2'",
            (await ops.PublishAuthoritiesAsync(bundle, Cancellation)).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Equal((2UL, null), await KnownAsync());

        await site.ChangeRightsAsync("authority ca/cluster/2");
        Assert.Null((await ops.PublishAuthoritiesAsync(bundle, Cancellation)).Refusal);
        Assert.Equal((2UL, 1UL), await KnownAsync());
    }

    private static async Task<string?> StateAsync(VaultSite site) =>
        (await site.As("client/anybody").GetGridAsync(Cancellation)).Value.Rights;

    private static async Task<bool> SeesAsync(IVaultGrid grid) =>
        (await grid.GetKeyAsync(One, VaultSite.Treasury, Cancellation)).Refusal is null;
}
