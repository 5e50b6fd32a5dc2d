using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a site can't do to the others with its enclave and its Cluster CA.</summary>
[Long]
public sealed class LyingSiteTests : IAsyncLifetime
{
    private SiteGrid _sites = null!;

    private SharedGrid Shared => _sites.Shared;

    private TestGrid Grid => _sites.Grid;

    public async ValueTask InitializeAsync() => _sites = await SiteGrid.StartAsync();

    public ValueTask DisposeAsync() => _sites.DisposeAsync();

    [Fact]
    public async Task A_version_that_one_site_voted_for_with_devices_of_its_own_is_not_taken()
    {
        var key = await _sites.KeyAsync();
        var fresh = await _sites.ReplaceAsync(4);
        LyingDevice[] liars = [Grid.Stranger("1/2"), Grid.Stranger("1/3"), Grid.Stranger("1/4")];
        var version = key.Certified.Version with { Holders = [.. liars.Select(liar => liar.Holder), fresh] };
        var statement = VersionVote.Statement(version);
        var votes = liars.Select((liar, place) => new VersionVote((byte)(place + 1), liar.Certificate, liar.SignBytes(statement)));

        var forged = new LearnVersionCall(new CertifiedVersion(version, [.. votes]), key.Evidence, default, []);

        await _sites[4].RefusesAsync(RefusalCode.ApprovalQuorum, forged, "this site's administrators approved");
        await _sites[4].AskAsync(forged with { Certified = key.Certified });
    }

    [Fact]
    public async Task A_node_becomes_a_holder_by_a_resharing_that_it_missed_only_if_its_site_approved()
    {
        var key = await _sites.KeyAsync();
        var evidence = key.Evidence;
        var away = await (await _sites.ReshareAsync(key.Certified, evidence, ["2/1", "3/1", "4/1", "5/1"], 2, 3, 4)).RunAsync();
        await _sites[1].AskAsync(new LearnVersionCall(away.Certified, null, default, []));
        await TakesOnlyIfApprovedAsync(5, away, RefusalCode.StateStale);

        var back = await (await _sites.ReshareAsync(away.Certified, evidence, SiteGrid.Holders, 2, 3, 4)).RunAsync();
        await TakesOnlyIfApprovedAsync(1, back, RefusalCode.ApprovalQuorum);

        async Task TakesOnlyIfApprovedAsync(uint site, TestCeremony reshare, RefusalCode refused)
        {
            var (others, own) = (await reshare.OpeningAsync(), await (await _sites.ApprovedByAsync(reshare, site)).OpeningAsync());
            await _sites[site].RefusesAsync(refused, new LearnVersionCall(reshare.Certified, evidence, others.Request, others.Approvals));
            await _sites[site].AskAsync(new LearnVersionCall(reshare.Certified, evidence, own.Request, own.Approvals));
            Assert.Equal(ShareState.Missing, (await Shared.ShareAsync($"{site}/1", key.Key)).State);
        }
    }

    [Fact]
    public async Task A_replaced_device_gets_its_share_only_once_a_quorum_of_holders_has_taken_it()
    {
        var key = await _sites.KeyAsync();
        var (lost, fresh) = (Shared.Holder("4/1"), await _sites.ReplaceAsync(4));
        var replace = _sites.Approved(SiteGrid.RequestOf(Shared.ReplaceRequest(key.Key, lost, fresh)), 1, 2, 3, 4);
        await _sites[4].AskAsync(new LearnVersionCall(key.Certified, key.Evidence, default, []));
        var (one, four) = (await _sites[1].RecordOfAsync(replace), await _sites[4].RecordOfAsync(replace));
        var stranger = Grid.Stranger("3/1").Witnesses(replace, one.Time);
        var repair = Shared.Repair(key.Certified, "4/1", "1/1", "2/1");
        var opening = await repair.OpeningAsync();

        await _sites[1].RefusesAsync(RefusalCode.ApprovalQuorum, opening, "0 holders");
        ApprovedRecord[] few = [one, one, four, stranger, one with { Witness = key.Certified.Votes[1].Certificate }];
        await _sites[1].RefusesAsync(RefusalCode.ApprovalQuorum, opening with { Document = CarriedOut.Write(few) }, "2 holders");

        // A holder that learns it from the records of others counts as itself.
        var three = await _sites[3].RecordOfAsync(replace);
        var two = await _sites[2].RecordOfAsync(replace with { Document = CarriedOut.Write([one, three]) });
        var shown = new PerformCall(default, [], CarriedOut.Write([one, two, four]));
        await new TestCeremony(Shared, repair.Plan, shown).RunAsync();
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, key.Certified, "1/1", "4/1"));
    }

    [Fact]
    public async Task A_replacement_across_sites_takes_a_quorum_also_for_a_key_that_one_site_made()
    {
        await using var own = await SiteGrid.StartAsync(together: 4);
        var key = await own.Generate(KeyKind.Ed25519, 1).RunAsync();
        await own.SplitOffAsync(2);
        var (lost, fresh) = (own.Shared.Holder("4/1"), await own.ReplaceAsync(4));
        await own[2].AskAsync(own.Approved(SiteGrid.RequestOf(own.Shared.ReplaceRequest(key.Key, lost, fresh)), 2));

        var opening = await own.Shared.Repair(key.Certified, "4/1", "1/1", "2/1").OpeningAsync();

        await own[2].RefusesAsync(RefusalCode.ApprovalQuorum, opening, "0 holders");
    }

    [Fact]
    public async Task An_overdue_list_stops_only_the_holder_of_its_own_site()
    {
        var first = await _sites.KeyAsync();
        var second = await _sites.Refresh(first.Certified, 1, 2, 4).RunAsync();
        _sites.Pass(TimeSpan.FromDays(7));
        var lists = Grid.Authorities.Where(ca => ca != Grid.Clusters[3]).Select(ca => ca.List(2, Grid.In(TimeSpan.Zero)));
        var news = new AddAuthoritiesCall(Grid.Bundle([.. lists]));
        foreach (var node in SiteGrid.Holders)
            await Shared[node].AskAsync(news);

        await _sites[4].RefusesAsync(RefusalCode.RevocationsOverdue, new DescribeShareCall(first.Key));
        await _sites[3].AskAsync(new LearnVersionCall(second.Certified, null, default, []));
        await Shared.Repair(second.Certified, "3/1", "1/1", "2/1").RunAsync();

        var third = await _sites.Refresh(second.Certified, 1, 2, 3).RunAsync();
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, third.Certified, "1/1", "3/1"));
    }

    [Fact]
    public async Task Dates_of_another_site_do_not_move_the_clock()
    {
        var (clock, soon) = (_sites[1].Inside.Clock, Grid.In(TimeSpan.FromMinutes(50)));
        var device = new LyingDevice(new ForgedCertificate(CertificateIdentity.Device(NodeId.Parse("4/1")), Grid.Clusters[3], soon));
        var opening = await _sites.Generate(KeyKind.Ed25519, 1).OpeningAsync();
        var before = clock.Now;

        await _sites[1].AskAsync(new AddAuthoritiesCall(Grid.Bundle(Grid.Clusters[3].List(2, soon))));
        Assert.Equal(before, clock.Now);
        await _sites[1].AskAsync(opening with { Directory = [device.Sign(device.Session().ToBytes())] });
        Assert.Equal(before, clock.Now);

        await _sites[1].AskAsync(new AddAuthoritiesCall(Grid.Bundle(Grid.Clusters[0].List(2, soon))));
        Assert.Equal(soon, clock.Now);
    }

    [Fact]
    public async Task An_unfit_list_of_another_site_holds_up_no_other_list()
    {
        var now = Grid.In(TimeSpan.Zero);
        byte[][] unfit = [Grid.Clusters[3].List(2, now.AddDays(1)), Grid.Clusters[2].List(1, now)];

        await _sites[1].AskAsync(new AddAuthoritiesCall(Grid.Bundle([.. unfit, Grid.AdminCa.List(2, now)])));

        var known = _sites[1].Inside.State.Authorities!;
        Assert.Equal((2UL, 1UL), (known.ListOf(Grid.AdminCa.Parsed)!.Number, known.ListOf(Grid.Clusters[3].Parsed)!.Number));
        var own = Grid.Bundle(Grid.Clusters[0].List(2, now.AddDays(1)), Grid.AdminCa.List(3, now));
        await _sites[1].RefusesAsync(RefusalCode.RevocationsMalformed, new AddAuthoritiesCall(own));
    }
}
