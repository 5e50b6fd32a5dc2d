using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Tests.History;

/// <summary>One row for each request, whoever writes it, and whichever version began it.</summary>
public sealed class RequestRecordTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Requests_of_the_released_version_go_on_with_their_approvals_and_are_counted_once(bool onPostgres)
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, onPostgres ? [VaultSite.OnPostgres] : []);
        var (signed, open) = (site.SignRequest(1), RequestDocument.Of(site.SignRequest(2)));
        var done = (await site.ExecuteAsync(signed)).EnsureDone();
        await site.Grid.SubmitAsync(new RequestSubmission(open.Utf8), VaultSite.Cancellation);
        await site.Grid.ApproveAsync(open.Request.Id, site.Approve(open, 0), VaultSite.Cancellation);
        await site.StoreAsReleasedAsync(signed.Id);
        await site.StoreAsReleasedAsync(open.Request.Id);

        Assert.Equal(open.Utf8.ToArray(), (await site.Grid.GetRequestAsync(open.Request.Id, VaultSite.Cancellation)).Value.Request!.Value.ToArray());
        Assert.Equal(RefusalCode.RequestConflict, (await site.ExecuteAsync(signed with { Purpose = "another" })).Code());
        Assert.Equal(done.Changed, (await site.ExecuteAsync(signed)).EnsureDone().Changed);
        Assert.Equal(2, (await site.Grid.ApproveAsync(open.Request.Id, site.Approve(open, 1), VaultSite.Cancellation)).Value.Approvals);
        (await site.Grid.ExecuteAsync(open.Request.Id, VaultSite.Cancellation)).EnsureDone();
        Assert.Equal(2, await SignaturesAsync(site));
    }

    [Fact]
    public async Task Repetitions_at_one_silo_are_signed_once_and_those_at_several_get_one_answer()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        var repeated = site.SignRequest();
        var answers = await Task.WhenAll(Enumerable.Range(0, 16).Select(_ => site.ExecuteAsync(repeated)));
        Assert.Single(answers.DistinctBy(answer => answer.EnsureDone().Changed));
        _ = (await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation)).Value;
        Assert.Single((await site.Grid.ListAuditAsync(VaultSite.Cluster, new PageQuery { Limit = 100 }, VaultSite.Cancellation)).Value.Items, entry => entry.Request == answers[0].Value.Hash);

        // Each silo has a desk of its own.
        var desks = Enumerable.Range(0, 3).Select(_ => ActivatorUtilities.CreateInstance<RequestDesk>(site.Service<IServiceProvider>())).ToList();
        for (var round = 1; round <= 20; round++)
        {
            var request = site.SignRequest(round);
            var (submission, approvals) = site.Approved(request);
            var command = new ExecuteRequest(new SubmitRequest(submission.Request, default, VaultSite.Caller), [.. approvals.Select(given => new GivenApproval(given.Certificate, given.Signature))]);
            var racing = Task.WhenAll(desks.Select(desk => desk.ExecuteApprovedAsync(request.Id, command, VaultSite.Cancellation)));
            if (round % 2 == 0) Assert.Null((await site.Grid.SubmitAsync(submission, VaultSite.Cancellation)).Refusal);
            var told = Assert.Single((await racing).Select(answer => answer.ToOutcome().Value.Changed).Distinct());
            Assert.Equal(told, (await site.Grid.GetRequestAsync(request.Id, VaultSite.Cancellation)).EnsureDone().Changed);
        }

        Assert.Equal(21, await SignaturesAsync(site));
    }

    [Fact]
    public async Task Nobody_gets_a_signature_whose_commit_failed_and_the_writer_goes_on()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, VaultSite.OnPostgres);
        await site.SqlAsync(
            """
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE disk_full; END $$;
            CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON request_history INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail()
            """);
        var requests = Enumerable.Range(0, 8).Select(number => site.SignRequest(number)).ToList();
        Assert.All(await Task.WhenAll(requests.Select(request => site.ExecuteAsync(request))), answer => Assert.Equal(RefusalCode.GridUnavailable, answer.Code()));
        await site.SqlAsync("DROP TRIGGER at_commit ON request_history");
        Assert.All(await Task.WhenAll(requests.Select(request => site.ExecuteAsync(request))), answer => answer.EnsureDone());
        Assert.Equal(8, await SignaturesAsync(site));
    }

    private static async Task<long> SignaturesAsync(VaultSite site) => (await site.Grid.GetKeyAsync(VaultSite.Cluster, VaultSite.Treasury, VaultSite.Cancellation)).Value.Signatures;
}
