using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Tests.Events;

namespace VaultGrid.Grains.Tests.Approvals;

/// <summary>Approvals whose certificates stop counting while their request is open.</summary>
[Collection(typeof(FeedTurns))]
[OnLoop]
public sealed class LapsedApprovalTests(FeedSite feed) : IAsyncDisposable
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => feed.Site;

    private IReadOnlyList<ForgedCertificate> Admins => Site.Admins.Admins;

    public ValueTask DisposeAsync() => feed.RenewIfFailedAsync();

    [Fact]
    public async Task Revoked_approval_is_shown_nowhere_and_its_administrator_approves_again()
    {
        var (spare, completions) = (Site.SpareOf(0), await feed.FromNowAsync() with { Types = [EventTypes.RequestComplete] });
        var id = await FileAsync(spare, Admins[1]);
        Assert.DoesNotContain(await InboxAsync(), request => request.RequestId == id);

        await Site.RevokeAsync(spare);

        Assert.Equal(Identities(1), (await StatusAsync(id)).Approvers);
        Assert.Equal(Identities(1), (await InboxAsync()).Single(request => request.RequestId == id).Approvers);
        var listed = (await Site.Grid.ListRequestsAsync(new() { State = "open" }, Cancellation)).Value.Items;
        Assert.Equal(1, listed.Single(request => request.RequestId == id).Approvals);
        Assert.Equal(RefusalCode.CertificateRevoked, (await Site.ApproveAsync(id, spare)).Code());
        Assert.Equal(RefusalCode.ApprovalQuorum, (await Site.Grid.ExecuteAsync(id, Cancellation)).Code());

        Assert.Equal(Identities(1, 0), (await Site.ApproveAsync(id, Admins[0])).Value.Approvers);
        Assert.Equal(2, (await Site.Grid.Events.ListAsync(completions, Cancellation)).Value.Items.Count);
        (await Site.Grid.ExecuteAsync(id, Cancellation)).EnsureDone();
    }

    [Fact]
    public async Task Revoked_approval_spoils_no_quorum_of_others()
    {
        var spare = Site.SpareOf(0);
        var id = await FileAsync(spare, Admins[1], Admins[2]);
        await Site.RevokeAsync(spare);

        Assert.Equal(Identities(1, 2), (await Site.Grid.ExecuteAsync(id, Cancellation)).EnsureDone().Approvers);
    }

    [Fact]
    public async Task Expired_approval_spoils_no_quorum_of_others()
    {
        var (id, expired) = (await FileAsync(Admins[1], Admins[2]), Site.SpareOf(0));
        expired.NotAfter = Site.Admins.Start.AddHours(1);

        // Stored past the screen, as it was while the certificate was valid.
        var history = Site.Service<IRequestHistory>();
        var record = await history.FindAsync(id, Cancellation);
        var approval = TestGrid.ApproveBytes(record.Report!.Hash, expired);
        await history.SaveAsync(
            record with
            {
                Approvals = record.Approvals.Add(new(approval.Certificate, approval.Signature)),
                Report = record.Report with { Approvers = [.. Identities(1, 2, 0)] },
            }
        );

        Assert.Equal(Identities(1, 2), (await Site.Grid.ExecuteAsync(id, Cancellation)).EnsureDone().Approvers);
    }

    [Fact]
    public async Task Approval_under_a_newer_certificate_replaces_the_earlier_one_and_not_the_reverse()
    {
        var spare = Site.SpareOf(0);
        var id = await FileAsync(spare, Admins[0], spare, Admins[1]);
        await Site.RevokeAsync(spare);

        Assert.Equal(Identities(0, 1), (await Site.Grid.ExecuteAsync(id, Cancellation)).EnsureDone().Approvers);
    }

    [Fact]
    public async Task Grid_executes_once_a_revoked_approval_is_given_again()
    {
        var (spare, request) = (Site.SpareOf(0), RequestDocument.Of(Site.SignRequest()));
        var id = (await Site.Grid.SubmitAsync(new(request.Utf8) { ExecuteWhenApproved = true }, Cancellation)).Value.RequestId;
        await Site.ApproveAsync(id, spare);
        await Site.RevokeAsync(spare);

        Assert.Equal(Identities(1), (await Site.ApproveAsync(id, Admins[1])).Value.Approvers);
        await Site.ApproveAsync(id, Admins[0]);

        await VaultSite.UntilAsync("the request is done", async () => (await StatusAsync(id)).State == "done");
    }

    [Fact]
    public async Task Done_request_keeps_an_approver_who_is_revoked_later()
    {
        var spare = Site.SpareOf(0);
        var id = await FileAsync(spare, Admins[1]);
        (await Site.Grid.ExecuteAsync(id, Cancellation)).EnsureDone();
        await Site.RevokeAsync(spare);

        Assert.Equal(Identities(0, 1), (await StatusAsync(id)).Approvers);
    }

    private IEnumerable<string> Identities(params int[] admins) => admins.Select(admin => Admins[admin].Identity.Uri);

    private async Task<RequestId> FileAsync(params ForgedCertificate[] approvers)
    {
        var id = (await Site.Grid.SubmitAsync(new(RequestDocument.Of(Site.SignRequest()).Utf8), Cancellation)).Value.RequestId;
        foreach (var admin in approvers)
            Assert.Null((await Site.ApproveAsync(id, admin)).Refusal);
        return id;
    }

    private async Task<RequestStatus> StatusAsync(RequestId id) => (await Site.Grid.GetRequestAsync(id, Cancellation)).Value;

    private async Task<IReadOnlyList<RequestStatus>> InboxAsync() =>
        (await Site.As("admin/1").ListRequestsAsync(new() { Awaits = Admins[0].Identity.Uri }, Cancellation)).Value.Items;
}
