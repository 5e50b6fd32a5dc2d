namespace VaultGrid.Enclave.Tests;

/// <summary>A ceremony whose opening is wrong in one thing is not held; the same without it is.</summary>
public sealed class PlanGuardTests(HolderSite site) : IClassFixture<HolderSite>
{
    [Fact]
    public async Task Every_member_has_one_place_and_a_part()
    {
        var ceremony = site.Generate();
        var (plan, opening) = (ceremony.Plan, await ceremony.OpeningAsync());

        await site.Holder.RefusesAsync(RefusalCode.InputMalformed, opening with { Plan = opening.Plan[..^1] });
        await MismatchAsync(opening, plan with { Members = [.. plan.Members.Take(3), plan.Members[1]] }, "a node stands twice");
        await MismatchAsync(opening, plan with { Dealers = [0, 1, 2, 4] }, "a place is none");
        await MismatchAsync(opening, plan with { Receivers = [0, 1, 2, 2] }, "a place is none");
        await MismatchAsync(opening, plan with { Dealers = [1, 2, 3], Receivers = [1, 2, 3] }, "neither deals nor receives");
        await site.Outsider.RefusesAsync(RefusalCode.SessionMismatch, opening, "is not in it");

        await site.Holder.AskAsync(opening);
        await site.Holder.RefusesAsync(RefusalCode.SessionConflict, opening with { Plan = (plan with { Faulty = 2 }).ToBytes() });
    }

    [Theory, InlineData(CeremonyKind.Generate), InlineData(CeremonyKind.Refresh), InlineData(CeremonyKind.Reshare)]
    public async Task The_request_is_whole_approved_of_this_kind_and_the_one_that_the_plan_names(CeremonyKind kind)
    {
        var ceremony = site.Generate();
        if (kind != CeremonyKind.Generate)
            ceremony = kind == CeremonyKind.Refresh ? site.Refresh(await ceremony.RunAsync()) : Reshare(await ceremony.RunAsync());
        var opening = await ceremony.OpeningAsync();

        await RefusesAsync(RefusalCode.RequestMalformed, opening with { Request = opening.Request[..^1] });
        await RefusesAsync(RefusalCode.ApprovalQuorum, opening with { Approvals = [opening.Approvals[0]] });
        await RefusesAsync(RefusalCode.RequestAction, For(opening, site.Shared.DeleteRequest(HolderSite.Unknown, site.Grid.AdminPolicy)));
        await MismatchAsync(opening, ceremony.Plan with { Request = HolderSite.Unknown }, "for another request");
        if (kind == CeremonyKind.Generate)
            await RefusesAsync(RefusalCode.InputMalformed, opening with { Document = site.Grid.KeyPolicy().ToUtf8() });
        await site.Holder.AskAsync(opening);
    }

    [Fact]
    public async Task A_refresh_is_among_the_holders_of_the_version_that_was_approved()
    {
        var refresh = site.Refresh(await site.MissedAsync(site.Generate()));
        var (plan, opening) = (refresh.Plan, await refresh.OpeningAsync());

        await RefusesAsync(RefusalCode.KeyUnknown, opening with { Plan = (plan with { Key = HolderSite.Unknown }).ToBytes() });
        await MismatchAsync(opening, plan with { Members = [.. plan.Members.Take(3), site.Shared.Holder("1/5")] }, "not the holders");
        await MismatchAsync(opening, plan with { Dealers = [0, 1, 2] }, "not the holders");
        await MismatchAsync(opening, plan with { Receivers = [0, 1, 2] }, "not the holders");
        await MismatchAsync(opening, plan with { Faulty = 0 }, "not the holders");
        await MismatchAsync(opening with { Request = default }, plan, "didn't come");
        await RefusesAsync(
            RefusalCode.StateConflict,
            For(opening, site.Changed<RefreshKeyRequest>(opening.Request, request => request with { Key = HolderSite.Unknown }))
        );
        await RefusesAsync(
            RefusalCode.StateConflict,
            For(opening, site.Changed<RefreshKeyRequest>(opening.Request, request => request with { Replaces = HolderSite.Unknown }))
        );
        await site.Away.RefusesAsync(RefusalCode.StateConflict, opening, "does not fit its part");
        await site.Holder.AskAsync(opening);
    }

    [Fact]
    public async Task A_resharing_goes_from_the_holders_to_the_nodes_that_were_approved()
    {
        var reshare = Reshare(await site.MissedAsync(site.Generate()));
        var (plan, opening) = (reshare.Plan, await reshare.OpeningAsync());

        await RefusesAsync(
            RefusalCode.SessionMismatch,
            For(opening, site.Changed<ReshareKeyRequest>(opening.Request, request => request with { Key = HolderSite.Unknown }))
        );
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            For(opening, site.Changed<ReshareKeyRequest>(opening.Request, request => request with { Replaces = HolderSite.Unknown }))
        );
        await RefusesAsync(
            RefusalCode.StateConflict,
            opening with
            {
                Plan = (plan with { Version = HolderSite.Unknown }).ToBytes(),
            },
            "in force here"
        );
        await MismatchAsync(opening, plan with { Dealers = [0, 1, 2, 4] }, "its dealers");
        await MismatchAsync(
            opening,
            plan with
            {
                Members = [plan.Members[0], plan.Members[1] with { Device = HolderSite.Unknown }, .. plan.Members.Skip(2)],
            },
            "its dealers"
        );
        await MismatchAsync(opening, plan with { Receivers = [0, 1, 3, 4] }, "its receivers");
        await MismatchAsync(opening, plan with { Faulty = 0 }, "its receivers");
        await MismatchAsync(
            opening,
            plan with
            {
                Members = [.. plan.Members, new KeyHolder(NodeId.Parse("1/9"), HolderSite.Unknown)],
            },
            "its receivers"
        );
        await site.Away.RefusesAsync(RefusalCode.StateConflict, opening, "does not fit its part");
        await site.Holder.AskAsync(opening);
    }

    [Fact]
    public async Task A_new_holder_verifies_the_key_that_comes_to_it()
    {
        var key = await site.Generate().RunAsync();
        var (opening, evidence, certified) = (await Reshare(key).OpeningAsync(), key.Evidence, key.Certified);

        await site.Outsider.RefusesAsync(RefusalCode.InputMalformed, opening with { Document = opening.Document[..^1] });
        await site.Outsider.RefusesAsync(
            RefusalCode.ApprovalQuorum,
            Bringing(evidence with { Birth = evidence.Birth with { Approvals = [] } }, certified)
        );
        await site.Outsider.RefusesAsync(
            RefusalCode.SessionMismatch,
            Bringing(evidence, certified with { Version = certified.Version with { Ceremony = default } }),
            "than the plan names"
        );
        await site.Outsider.RefusesAsync(
            RefusalCode.SessionMismatch,
            Bringing(evidence, certified with { Votes = [.. certified.Votes.Take(2)] }),
            "quorum"
        );
        await site.Outsider.CreateKeyAsync(HolderSite.PolicyOf(key).KeyId.ToString());
        await site.Outsider.RefusesAsync(RefusalCode.KeyExists, opening);

        OpenCeremonyCall Bringing(KeyEvidence told, CertifiedVersion version)
        {
            var writer = new WireWriter();
            KeyEvidence.Write(writer, told);
            CertifiedVersion.Write(writer, version);
            return opening with { Document = writer.ToArray() };
        }
    }

    [Fact]
    public async Task A_repair_comes_without_a_request_for_a_version_that_is_here_or_about_to_be()
    {
        var key = await site.Generate().RunAsync();
        await RefusesAsync(
            RefusalCode.SessionMismatch,
            await site.Shared.Repair(key.Certified, "1/4", "1/1", "1/2").OpeningAsync() with
            {
                Request = new byte[1],
            },
            "no request"
        );

        var refresh = site.Refresh(key);
        var help = site.Shared.Help(refresh, "1/4", "1/1", "1/2");
        var opening = await help.OpeningAsync();
        await RefusesAsync(RefusalCode.SessionUnknown, opening);
        await HolderSite.VotedAsync(refresh);
        await site.Shared["1/3"].RefusesAsync(RefusalCode.SessionMismatch, opening, "is not in it");
        await site.Holder.AskAsync(opening);
    }

    [Fact]
    public async Task No_share_is_sealed_to_another_device_of_a_holders_name()
    {
        var (opening, twin) = (await site.Refresh(await site.Generate().RunAsync()).OpeningAsync(), site.Device("1/4"));
        var answer = await site.Holder.AskAsync(
            opening with
            {
                Directory = [.. opening.Directory.Take(3), twin.Sign(twin.Session(site.Grid.Now).ToBytes())],
            }
        );

        Assert.Equal(
            [1, 2],
            answer.Messages.Where(message => message.Kind == CeremonyMessageKind.Share).Select(message => (int)message.To)
        );
    }

    private TestCeremony Reshare(TestCeremony key) => site.Shared.Reshare(key.Certified, key.Evidence, ["1/1", "1/2", "1/3", "1/5"], 1);

    private static OpenCeremonyCall For(OpenCeremonyCall opening, PerformCall approved) =>
        opening with
        {
            Plan = (CeremonyPlan.Parse(opening.Plan.Span).Value with { Request = Hash256.Sha256(approved.Request.Span) }).ToBytes(),
            Request = approved.Request,
            Approvals = approved.Approvals,
        };

    private Task MismatchAsync(OpenCeremonyCall opening, CeremonyPlan plan, string saying) =>
        RefusesAsync(RefusalCode.SessionMismatch, opening with { Plan = plan.ToBytes() }, saying);

    private async Task RefusesAsync(RefusalCode code, OpenCeremonyCall opening, string saying = "")
    {
        await site.Holder.RefusesAsync(code, opening, saying);
        Assert.Null(site.Holder.Inside.FindCeremony(CeremonyPlan.Parse(opening.Plan.Span).Value.Id));
    }
}
