namespace VaultGrid.Enclave.Tests;

/// <summary>A holder acts on its own site's approval, and on no other's.</summary>
[Long]
public sealed class SiteApprovalTests(SiteGrid sites) : IClassFixture<SiteGrid>
{
    private static readonly string[] Moved = ["2/1", "3/1", "4/1", "5/1"];

    public static TheoryData<KeyKind> Kinds => [.. Enum.GetValues<KeyKind>().Where(kind => kind.IsShared())];

    private SharedGrid Shared => sites.Shared;

    [Theory, MemberData(nameof(Kinds))]
    public async Task All_sites_create_a_key_and_three_of_four_refresh_reshare_and_delete_it(KeyKind kind)
    {
        var first = await sites.KeyAsync(kind);
        Assert.Equal(SiteGrid.Holders, first.Done);

        var second = await sites.Refresh(first.Certified, 1, 2, 3).RunAsync();
        Assert.Equal(SiteGrid.Holders[..3], second.Done);
        Assert.Equal(RefusalCode.SessionUnknown, second.Refusals["4/1"].Code);
        await sites[4].AskAsync(new LearnVersionCall(second.Certified, null, default, []));
        Assert.Contains("4/1", (await Shared.Repair(second.Certified, "4/1", "1/1", "2/1").RunAsync()).Done);

        var third = await (await sites.ReshareAsync(second.Certified, first.Evidence, Moved, 2, 3, 4, 5)).RunAsync();
        Assert.Equal(Moved, third.Done);
        await sites[1].AskAsync(new LearnVersionCall(third.Certified, null, default, []));
        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/1", first.Key)).State);

        var delete = sites.Approved(SiteGrid.RequestOf(Shared.DeleteRequest(first.Key, HolderSite.PolicyOf(first))), 3, 4, 5);
        await sites[2].RefusesAsync(RefusalCode.ApprovalQuorum, delete);
        await sites[5].AskAsync(delete);
        Assert.Equal(ShareState.Deleted, (await Shared.ShareAsync("5/1", first.Key)).State);
    }

    [Fact]
    public async Task Nobody_commits_to_a_new_key_before_every_site_has_approved()
    {
        var early = sites.Generate(KeyKind.Ed25519, 1, 2, 3);
        var said = Overhear(early);
        await early.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
        var waiting = await sites[1].AskAsync(new CeremonyStatusCall(early.Plan.Id));
        Assert.Equal([3], waiting.Awaited.Select(place => (int)place));
        byte[] frozen = [.. "VaultGrid/v1/ceremony-consent\0"u8, .. early.Plan.Hash().AsSpan()];
        var consent = Assert.Single(waiting.Messages);
        Assert.Equal(13, (int)consent.Kind);
        Assert.True(sites[1].Inside.State.Certificate!.Key.VerifiesStatement(frozen, consent.Body.Span));

        Shared.Enclaves.Restart("2/1");
        var all = await (await sites.ApprovedByAsync(early, 1, 2, 3, 4)).OpenAsync();
        await all.RecoverAsync();
        await all.CarryAsync();
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, all.Certified, "2/1", "4/1"));
    }

    [Fact]
    public async Task Two_sites_get_no_share_dealt_and_cannot_consent_for_a_third()
    {
        var key = await sites.KeyAsync();
        var reshare = await sites.ReshareAsync(key.Certified, key.Evidence, ["1/1", "2/1", "5/1"], 1, 2, 5);
        HashSet<CeremonyMessageKind> said = [];
        reshare.Tamper = (message, _) =>
        {
            said.Add(message.Kind);
            return [message, message with { From = 2 }, message with { From = 3 }];
        };

        await reshare.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task No_share_is_dealt_to_new_holders_of_whom_too_few_have_approved()
    {
        var key = await sites.KeyAsync();
        var reshare = await sites.ReshareAsync(key.Certified, key.Evidence, ["1/1", "2/1", "5/1"], 1, 2, 3, 4);
        var said = Overhear(reshare);

        await reshare.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task A_key_of_one_site_stays_across_sites_once_it_was_reshared_so()
    {
        // Clusters 1 to 3 have the same administrators, who make the key and share it with site 4.
        await using var own = await SiteGrid.StartAsync(together: 3);
        var first = await own.Generate(KeyKind.Ed25519, SiteGrid.Holders[..3], 1).RunAsync();
        var second = await (await own.ReshareAsync(first.Certified, first.Evidence, SiteGrid.Holders, 1, 4)).RunAsync();
        var third = await own.Refresh(second.Certified, 1, 4).RunAsync();
        own.Shared.Enclaves.Restart("4/1");

        var alone = await own.ReshareAsync(third.Certified, first.Evidence, SiteGrid.Holders, request => own.Alone(request, 4));
        var said = Overhear(alone);
        await alone.RunAsync();

        Assert.Equal(SiteGrid.Holders, third.Done);
        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task A_holder_that_missed_the_resharing_across_sites_does_not_deal_on_its_own_approval()
    {
        await using var own = await SiteGrid.StartAsync(together: 4);
        var first = await own.Generate(KeyKind.Ed25519, 1).RunAsync();
        await own.SplitOffAsync(4);
        var second = await (await own.ReshareAsync(first.Certified, first.Evidence, Moved, 1, 5)).RunAsync();
        await own[4].AskAsync(new LearnVersionCall(second.Certified, null, default, []));
        Assert.Contains("4/1", (await own.Shared.Repair(second.Certified, "4/1", "2/1", "3/1").RunAsync()).Done);

        var alone = await own.ReshareAsync(second.Certified, first.Evidence, Moved, request => own.Alone(request, 4));
        var said = Overhear(alone);
        await alone.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task A_request_that_leaves_the_other_sites_out_gets_no_share_dealt()
    {
        var key = await sites.KeyAsync();
        var reshare = await sites.ReshareAsync(key.Certified, key.Evidence, SiteGrid.Holders, request => sites.Alone(request, 1));
        var said = Overhear(reshare);

        await reshare.RunAsync();

        Assert.Equal([CeremonyMessageKind.Consent], said);
    }

    [Fact]
    public async Task A_holder_that_comes_after_the_expiry_joins_once_more_than_f_have_consented()
    {
        await using var own = await SiteGrid.StartAsync();
        var key = await own.KeyAsync();
        var reshare = await own.ReshareAsync(key.Certified, key.Evidence, SiteGrid.Holders, 1, 2, 3);
        await own[1].AskAsync(await reshare.OpeningAsync());
        await own[2].AskAsync(await reshare.OpeningAsync());
        own.Pass(TimeSpan.FromHours(2));

        Assert.Empty((await own[3].AskAsync(await reshare.OpeningAsync())).Messages);

        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        Assert.Equal(SiteGrid.Holders[..3], reshare.Done);
    }

    [Fact]
    public async Task The_Admin_CA_cannot_stand_in_for_a_site_and_other_sites_cannot_spoil_its_quorum()
    {
        var key = await sites.KeyAsync();
        var opening = await sites.Refresh(key.Certified, 1).OpeningAsync();
        var hash = Hash256.Sha256(opening.Request.Span);
        Approval[] namesakes = [TestGrid.ApproveBytes(hash, sites.Admin(21)), TestGrid.ApproveBytes(hash, sites.Admin(22))];
        Approval[] broken = [new(new byte[3], default), new(sites.AdminsOf(2)[0].Der, new byte[3])];

        await sites[2].RefusesAsync(RefusalCode.ApprovalQuorum, opening with { Approvals = [.. opening.Approvals, .. namesakes] });
        await sites[1].AskAsync(opening with { Approvals = [.. broken, .. opening.Approvals] });
    }

    [Fact]
    public async Task The_audit_log_names_only_approvals_that_the_enclave_checked()
    {
        var key = await sites.KeyAsync();
        var opening = await sites.Refresh(key.Certified, 1, 2, 3).OpeningAsync();
        var delete = sites.Approved(SiteGrid.RequestOf(Shared.DeleteRequest(key.Key, HolderSite.PolicyOf(key))), 1, 2, 3);
        await sites[2].AskAsync(opening);
        await sites[2].AskAsync(opening with { Approvals = [new Approval(sites.AdminsOf(3)[0].Der, default)] });
        await sites[2].AskAsync(delete);

        Hash256[] asked = [Hash256.Sha256(opening.Request.Span), Hash256.Sha256(delete.Request.Span)];
        var entries = (await sites[2].AskAsync(new AuditEntriesCall(1)))
            .Batches.SelectMany(batch => batch.Entries)
            .Select(entry => AuditEntry.Parse(entry.Span).Value)
            .Where(entry => asked.Contains(entry.Request))
            .ToList();
        Assert.Equal(3, entries.Count);
        Assert.All(entries, entry => Assert.Equal(sites.AdminsOf(2).Select(admin => Hash256.Sha256(admin.Der)), entry.Approvals));
    }

    [Fact]
    public async Task A_rejection_binds_its_own_site_alone()
    {
        var key = await sites.KeyAsync();
        var refresh = sites.Refresh(key.Certified, 1, 2, 3, 4);
        var request = (await refresh.OpeningAsync()).Request;
        var hash = Hash256.Sha256(request.Span);
        var reject = new RejectCall(request, [sites.AdminsOf(3)[0].Reject(hash), sites.AdminsOf(4)[0].Reject(hash)]);

        await sites[1].RefusesAsync(RefusalCode.ApprovalQuorum, reject);
        await sites[4].AskAsync(reject);

        Assert.Contains(hash, await sites[4].AskAsync(new RejectedCall()));
    }

    [Fact]
    public async Task A_holder_that_was_away_deletes_late_only_if_its_own_site_approved()
    {
        await using var own = await SiteGrid.StartAsync();
        var key = await own.KeyAsync();
        var delete = own.Approved(SiteGrid.RequestOf(own.Shared.DeleteRequest(key.Key, HolderSite.PolicyOf(key))), 1, 2, 3);
        var late = delete with { Document = CarriedOut.Write([await own[1].RecordOfAsync(delete), await own[2].RecordOfAsync(delete)]) };
        own.Pass(TimeSpan.FromHours(2));

        await own[4].RefusesAsync(RefusalCode.ApprovalQuorum, late);
        await own[4].AskAsync(own.ApprovedBy(late, 4));

        Assert.Equal(ShareState.Deleted, (await own.Shared.ShareAsync("4/1", key.Key)).State);
    }

    [Fact]
    public async Task A_site_that_never_approved_settles_once_more_than_f_holders_do()
    {
        var key = await sites.KeyAsync();
        var opening = await sites.Refresh(key.Certified, 1, 2, 3).OpeningAsync();
        SignedStatement[] said = [await PreparedAsync(1), await PreparedAsync(2)];
        var plan = CeremonyPlan.Parse(opening.Plan.Span).Value;
        var posed = plan with { Members = [plan.Members[0], plan.Members[1], sites.Grid.Stranger("3/1").Holder, plan.Members[3]] };

        await sites[4].RefusesAsync(RefusalCode.ApprovalQuorum, new SettleCeremonyCall(opening, [said[0], said[0]]));
        await sites[4].RefusesAsync(RefusalCode.SessionMismatch, new SettleCeremonyCall(opening with { Plan = posed.ToBytes() }, said));
        await sites[4].AskAsync(new SettleCeremonyCall(opening, said));

        async Task<SignedStatement> PreparedAsync(uint site)
        {
            await sites[site].AskAsync(new SettleCeremonyCall(opening, []));
            return Assert.Single((await sites[site].AskAsync(new SettleCeremonyCall(opening, []))).Said);
        }
    }

    private static HashSet<CeremonyMessageKind> Overhear(TestCeremony ceremony)
    {
        HashSet<CeremonyMessageKind> said = [];
        ceremony.Tamper = (message, _) =>
        {
            said.Add(message.Kind);
            return [message];
        };
        return said;
    }
}
