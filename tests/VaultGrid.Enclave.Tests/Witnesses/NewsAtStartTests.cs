using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// What a node is told while its start waits for witnesses: it counts at once, and stays; and a certificate that ran out is renewed whoever
/// waits for whom.
/// </summary>
public sealed class NewsAtStartTests
{
    [Fact]
    public async Task A_revocation_that_comes_while_a_start_waits_stays()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        var (grid, node) = (cluster.Grid, cluster.Nodes[0]);
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        var now = cluster.Time.GetUtcNow();
        await node.AskAsync(new AddAuthoritiesCall(grid.Bundle(grid.AdminCa.List(2, now, (grid.Admins[0].Serial, now)))));
        await StartedAsync(cluster, 0);

        var policy = grid.KeyPolicy();
        var create = grid.Approved(grid.CreateKey(policy), policy.ToUtf8());
        await node.RefusesAsync(RefusalCode.CertificateRevoked, create);
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        await StartedAsync(cluster, 0);
        await node.RefusesAsync(RefusalCode.CertificateRevoked, create);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_whose_certificate_ran_out_while_it_was_off_is_renewed_before_its_start_is_complete_or_after(bool isHeld)
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        var (key, policy) = await cluster.Nodes[0].CreateKeyAsync();
        await CertifyAsync(cluster, 0, TimeSpan.FromHours(20));
        cluster.Stop(0);
        Pass(cluster, TimeSpan.FromDays(1));
        Assert.Null(cluster.Start(0));
        if (isHeld)
            await CertifyAsync(cluster, 0, TimeSpan.FromDays(300));
        await StartedAsync(cluster, 0);
        if (!isHeld)
            await CertifyAsync(cluster, 0, TimeSpan.FromDays(300));
        Assert.IsType<Performed.Signed>(await cluster.Nodes[0].AskAsync(cluster.Grid.Approved(cluster.Grid.Sign(key, policy))));
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        await StartedAsync(cluster, 0);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_whole_cluster_whose_certificates_ran_out_is_renewed(bool isRestarted)
    {
        using var cluster = new WitnessCluster(2);
        await cluster.FormAsync();
        var (key, policy) = await cluster.Nodes[0].CreateKeyAsync();
        for (var i = 0; i < 2; i++)
            await CertifyAsync(cluster, i, TimeSpan.FromHours(20));
        for (var i = 0; i < 2 && isRestarted; i++)
            cluster.Stop(i);
        Pass(cluster, TimeSpan.FromDays(1));
        for (var i = 0; i < 2 && isRestarted; i++)
            Assert.Null(cluster.Start(i));

        // Each needs the other's word for its renewal, which is signed under a certificate that is being renewed itself.
        for (var i = 0; i < 2; i++)
            await cluster.Nodes[i].TryAsync(Renewal(cluster, i, TimeSpan.FromDays(300)));
        for (var i = 0; i < 2; i++)
            await StartedAsync(cluster, i);
        Assert.IsType<Performed.Signed>(await cluster.Nodes[0].AskAsync(cluster.Grid.Approved(cluster.Grid.Sign(key, policy))));
    }

    [Fact]
    public async Task Expired_cluster_takes_lists_and_certificates_without_a_restart()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        var (key, policy) = await cluster.Nodes[0].CreateKeyAsync();
        for (var i = 0; i < 3; i++)
            await CertifyAsync(cluster, i, TimeSpan.FromHours(20));
        Pass(cluster, TimeSpan.FromDays(1));

        var lists = new AddAuthoritiesCall(cluster.Grid.Bundle(cluster.Grid.AdminCa.List(2, cluster.Grid.In(TimeSpan.Zero))));
        foreach (var node in cluster.Nodes)
            await node.AskAsync(lists);
        for (var i = 0; i < 3; i++)
            await CertifyAsync(cluster, i, TimeSpan.FromDays(300));
        Assert.IsType<Performed.Signed>(await cluster.Nodes[0].AskAsync(cluster.Grid.Approved(cluster.Grid.Sign(key, policy))));
    }

    [Fact]
    public async Task Node_whose_step_waits_under_a_revoked_CA_is_renewed_without_a_restart()
    {
        using var cluster = new WitnessCluster(2);
        await cluster.FormAsync();
        var (grid, now) = (cluster.Grid, cluster.Grid.In(TimeSpan.Zero));
        var successor = new ForgedCertificate(grid.Clusters[0].Identity, grid.DeviceCa, now);
        var bundle = new AuthorityBundle(
            [successor.Der],
            [successor.List(1, now), grid.DeviceCa.List(2, now, (grid.Clusters[0].Serial, now))]
        ).ToBytes();
        await cluster.Nodes[0].AskAsync(new AddAuthoritiesCall(bundle));
        Refused.With(RefusalCode.WitnessPending, await cluster.Nodes[1].TryAsync(new AddAuthoritiesCall(bundle)));

        foreach (var index in new[] { 0, 1, 0 })
        {
            var renewed = grid.Device(new CorePort(cluster.Core(index)).State.Identity!.Request.Span);
            renewed.Issuer = successor;
            await cluster.Nodes[index].TryAsync(new CertifyCall(renewed.Der, bundle));
        }

        await cluster.Nodes[0].CreateKeyAsync("first");
        await cluster.Nodes[1].CreateKeyAsync("second");
    }

    [Fact]
    public async Task List_dated_ahead_is_refused_and_moves_no_clock()
    {
        using var cluster = new WitnessCluster(1);
        await cluster.FormAsync();
        var ahead = cluster.Grid.RelayCa.List(2, cluster.Grid.In(TimeSpan.FromMinutes(61)));
        await cluster.Nodes[0].RefusesAsync(RefusalCode.RevocationsMalformed, new AddAuthoritiesCall(cluster.Grid.Bundle(ahead)), "ahead");
        Assert.Equal(cluster.Grid.In(TimeSpan.Zero), (await cluster.Nodes[0].StatusAsync()).Time);
    }

    [Fact]
    public async Task A_witness_records_for_a_node_whose_certificate_ran_out_and_not_for_one_that_was_revoked()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        await CertifyAsync(cluster, 0, TimeSpan.FromHours(20));
        cluster.Stop(0);
        Pass(cluster, TimeSpan.FromDays(1));
        Assert.Null(cluster.Start(0));
        var request = new WitnessCall((await cluster.AskAsync(0, new WitnessesCall([]))).Request!);
        await cluster.Nodes[1].AskAsync(request);
        var (now, serial) = (
            cluster.Time.GetUtcNow(),
            RoleCertificate.Parse((await cluster.Nodes[0].StatusAsync()).Certificate.Span).Value.Serial
        );
        await cluster
            .Nodes[1]
            .AskAsync(
                new AddAuthoritiesCall(
                    cluster.Grid.Bundle(cluster.Grid.Clusters[0].List(2, now, (Convert.FromHexString(serial.ToString()), now)))
                )
            );
        await cluster.Nodes[1].RefusesAsync(RefusalCode.CertificateRevoked, request);
    }

    [Fact]
    public async Task What_was_learned_while_a_start_waits_is_no_way_past_a_rollback()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        cluster.Stop(0);
        var old = cluster.Copy(0);
        Assert.Null(cluster.Start(0));
        await StartedAsync(cluster, 0);
        await cluster.Nodes[0].CreateKeyAsync();
        cluster.Stop(0);
        cluster.PutBack(0, old);

        Assert.Null(cluster.Start(0));
        await CertifyAsync(cluster, 0, TimeSpan.FromDays(300));
        for (var i = 0; i < 4; i++)
            await cluster.CarryAsync(0);
        Assert.Equal(EnclavePhase.Held, (await cluster.Nodes[0].StatusAsync()).Phase);
        Assert.Contains(await AuditFiles.ReadAsync(cluster.Nodes[0]), entry => entry.Action == "node.rolled-back");
    }

    [Fact]
    public async Task News_that_come_again_while_the_first_are_recorded_are_a_version_of_their_own()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        for (var days = 200; days <= 300; days += 100)
        {
            await CertifyAsync(cluster, 0, TimeSpan.FromDays(days));
            await cluster.CarryAsync(0);
        }

        // Witnesses know the first news; two contents under their number would look like a store that was put back.
        cluster.Stop(0);
        Assert.Null(cluster.Start(0));
        await StartedAsync(cluster, 0);
    }

    // The step that keeps the news asks for witnesses of its own.
    private static async Task StartedAsync(WitnessCluster cluster, int index)
    {
        for (var i = 0; i < 3 && (await cluster.CarryAsync(index)).Request is not null; i++) { }
        Assert.Equal(EnclavePhase.Member, (await cluster.Nodes[index].StatusAsync()).Phase);
    }

    private static void Pass(WitnessCluster cluster, TimeSpan time)
    {
        cluster.Time.Advance(time);
        cluster.Grid.Now = cluster.Time.GetUtcNow();
    }

    private static async Task CertifyAsync(WitnessCluster cluster, int index, TimeSpan life) =>
        await cluster.Nodes[index].AskAsync(Renewal(cluster, index, life));

    private static CertifyCall Renewal(WitnessCluster cluster, int index, TimeSpan life)
    {
        var request = new CorePort(cluster.Core(index)).State.Identity!.Request;
        var renewed = cluster.Grid.Device(request.Span);
        renewed.NotBefore = DateTimeOffset.FromUnixTimeSeconds(cluster.Time.GetUtcNow().ToUnixTimeSeconds());
        renewed.NotAfter = renewed.NotBefore + life;
        return new CertifyCall(renewed.Der, default);
    }
}
