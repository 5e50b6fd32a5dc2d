using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Requests that the grid executes once they have their approvals.</summary>
[Collection(typeof(FeedTurns))]
[OnLoop]
public sealed class GridExecutionTests(FeedSite feed) : IAsyncDisposable
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => feed.Site;

    private IVaultGrid Ops => Site.As("client/ops");

    public ValueTask DisposeAsync() => feed.RenewIfFailedAsync();

    [Fact]
    public async Task Request_is_executed_with_its_last_approval_only_where_its_filer_asked()
    {
        var (asked, unasked) = (RequestDocument.Of(Site.SignRequest(1)), RequestDocument.Of(Site.SignRequest(2)));
        Assert.Null((await Ops.SubmitAsync(new(unasked.Utf8), Cancellation)).Value.ExecutesWhenApproved);
        Assert.True((await FileAsync(Ops, asked)).Value.ExecutesWhenApproved);
        await ApproveAsync(unasked, 0, 1);
        await ApproveAsync(asked, 0, 1);

        Assert.NotNull((await UntilAsync(asked, status => status.State == "done")).Signature);
        Assert.Equal("open", (await UntilAsync(unasked, _ => true)).State);

        await FileAsync(Ops, unasked);
        await UntilAsync(unasked, status => status.State == "done");
    }

    [Fact]
    public async Task Filer_needs_the_right_to_execute_when_it_files_and_when_the_grid_executes()
    {
        var request = RequestDocument.Of(Site.SignRequest(3));
        var client = await feed.GrantTreasuryAsync("payouts");
        Assert.Null((await FileAsync(client, request)).Refusal);

        await Site.ChangeRightsAsync("grant see,file to client/payouts on key 1/treasury");
        await VaultSite.UntilAsync("the right is gone", async () =>
            (await FileAsync(client, request)).Refusal?.Code == RefusalCode.CallerRefused
        );
        await ApproveAsync(request, 0, 1);

        Assert.Equal("open", (await UntilAsync(request, status => status.Refusal is not null)).State);

        // Left open, it would be executed during a later test that grants the right again.
        Assert.Null((await Ops.ExecuteAsync(request.Request.Id, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Request_is_executed_after_a_silo_died_behind_its_last_approval()
    {
        var request = RequestDocument.Of(Site.SignRequest(4));
        await FileAsync(Ops, request);
        await ApproveAsync(request, 0);

        // The approval is stored past the grain, as a silo leaves it that dies right after the write.
        var last = Site.Approve(request, 1);
        var stored = await Site.Service<RequestReader>().OpenAsync(request.Request.Id, Cancellation);
        var handling = Site.Service<RequestHandling>();
        Assert.Null((await handling.ApproveAsync(stored, new GivenApproval(last.Certificate, last.Signature), Cancellation)).Refusal);
        await Site.StopSiloAsync();
        await Site.StartSiloAsync();

        await UntilAsync(request, status => status.State == "done");
    }

    private static Task<Outcome<RequestStatus>> FileAsync(IVaultGrid client, RequestDocument request) =>
        client.SubmitAsync(new(request.Utf8) { ExecuteWhenApproved = true }, Cancellation);

    private async Task ApproveAsync(RequestDocument request, params int[] admins)
    {
        foreach (var admin in admins)
            Assert.Null((await Ops.ApproveAsync(request.Request.Id, Site.Approve(request, admin), Cancellation)).Refusal);
    }

    private async Task<RequestStatus> UntilAsync(RequestDocument request, Func<RequestStatus, bool> isSo)
    {
        RequestStatus? status = null;
        await VaultSite.UntilAsync("the request's state", async () =>
            (await Ops.GetRequestAsync(request.Request.Id, Cancellation)).Is(out status, out _) && isSo(status)
        );
        return status!;
    }
}
