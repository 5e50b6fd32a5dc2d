using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>Webhooks for one call. A caller manages its own; whoever operates the grid manages all, but gets no other's secret.</summary>
internal sealed class WebhookRules(GuardedCall call)
{
    private static readonly TimeSpan DefaultOverlap = TimeSpan.FromDays(1);

    private IWebhookBridgeGrain Door => call.Guard.Grains.GetGrain<IWebhookBridgeGrain>(IGridGrain.Key);

    private bool Operates => call.Rights.Has(Right.Operate, Grid);

    private string? Owner => Operates ? null : call.Caller.Uri;

    // A webhook outlives its owner's certificate, so a caller that may only look can't leave one behind.
    private bool MayAdd =>
        Operates
        || call.Rights.Grants.Any(grant => call.Rights.Has(Right.File, grant.Scope))
        || call.Rights.Clusters.Any(cluster => call.Rights.Has(Right.File, new OfCluster(cluster)));

    public async Task<Outcome<WebhookStatus>> AddAsync(NewWebhook webhook)
    {
        if (!MayAdd)
            return call.Rights.Lacks(Right.File, "any cluster or key");

        // Reading once checks the right to see, the filter and the cursor.
        var query = new EventQuery
        {
            After = webhook.After ?? EventQuery.Now,
            Limit = 1,
            Types = webhook.Types,
            Account = webhook.Account,
        };
        if (!(await EventRules.ListAsync(call, query).ConfigureAwait(false)).Is(out var page, out var refusal))
            return refusal;
        var after = query.After == EventQuery.Now ? page.Next : query.After;
        var command = new AddWebhook(webhook.Name, webhook.Url, call.Guard.AsOwner, [.. webhook.Types ?? []], webhook.Account, after);
        return await AskAsync(() => Door.AddAsync(command, call.Cancellation)).ConfigureAwait(false);
    }

    public Task<Outcome<Page<WebhookStatus>>> ListAsync() => PageAsync(() => Door.ListAsync(Owner, call.Cancellation), Mapping.ToStatus);

    public Task<Outcome<WebhookStatus>> GetAsync(string name) => AskAsync(() => Door.GetAsync(new(name, Owner), call.Cancellation));

    public Task<Outcome<WebhookStatus>> RemoveAsync(string name) => AskAsync(() => Door.RemoveAsync(new(name, Owner), call.Cancellation));

    public Task<Outcome<WebhookStatus>> EnableAsync(string name) => AskAsync(() => Door.EnableAsync(new(name, Owner), call.Cancellation));

    public Task<Outcome<WebhookStatus>> RotateAsync(string name, SecretRotation rotation)
    {
        var overlap = rotation.OverlapSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : DefaultOverlap;
        return AskAsync(() => Door.RotateAsync(new(name, call.Caller.Uri), overlap, call.Cancellation));
    }

    public async Task<Outcome<Page<WebhookTry>>> ListTriesAsync(string name, PageQuery page) =>
        Paging.CheckLimit(page.Limit) is { } invalid
            ? invalid
            : await PageAsync(() => Door.ListTriesAsync(new(name, Owner), page.After, page.Limit, call.Cancellation), Mapping.ToStatus)
                .ConfigureAwait(false);

    public Task<Outcome<WebhookStatus>> ResendAsync(string name, WebhookResend resend) =>
        AskAsync(() => Door.ResendAsync(new(name, Owner), resend.Event, call.Cancellation));

    // It makes a silo post, so it takes the same right as adding.
    public async Task<Outcome<WebhookTry>> TestAsync(string name) =>
        MayAdd
            ? await GrainDoor.AskAsync(() => Door.TestAsync(new(name, Owner), call.Cancellation), Mapping.ToStatus).ConfigureAwait(false)
            : call.Rights.Lacks(Right.File, "any cluster or key");

    private static Task<Outcome<WebhookStatus>> AskAsync(Func<Task<Answer<WebhookReport>>> ask) =>
        GrainDoor.AskAsync(ask, Mapping.ToStatus);

    private static Task<Outcome<Page<T>>> PageAsync<TReport, T>(Func<Task<Answer<WebhookPage<TReport>>>> list, Func<TReport, T> map) =>
        GrainDoor.AskAsync(list, page => new Page<T>([.. page.Items.Select(map)], page.Next));
}
