using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// A policy has one successor, so a key's changes take turns: each waits for the one that it builds on, and ends once it can't follow any
/// more. That grants nothing, since enclaves take a change only on top of the policy that its approvers signed.
/// </summary>
internal sealed class ChangeQueue(IGrainFactory grains, RequestRecords records, PolicyView policies, TimeProvider time)
{
    /// <summary>Lists a change just before it is first stored: no crash then hides it, and nothing refused is listed.</summary>
    public Task AddAsync(Request request, CancellationToken cancellationToken) =>
        request is ChangePolicyRequest change
            ? grains.ChangesOf(change.Key).AddAsync(new FiledChange(change.Id, change.NextPolicy, change.Expires), cancellationToken)
            : Task.CompletedTask;

    /// <summary>Wakes the changes that may have waited for this one. If that is lost, their reminders do it.</summary>
    public Task NoticeEndAsync(Request request) =>
        request is ChangePolicyRequest change
            ? grains.ChangesOf(change.Key).NoticeEndAsync(change.Id, CancellationToken.None)
            : Task.CompletedTask;

    /// <summary>A page of a key's latest changes, newest first.</summary>
    public async Task<HistoryPage> ListAsync(Hash256 key, HistoryQuery query, CancellationToken cancellationToken)
    {
        var filed = (await grains.ChangesOf(key).ListAsync(cancellationToken)).Changes.Select(change => change.Request).Reverse();
        var left = (query.After is null ? filed : filed.SkipWhile(id => id.ToString() != query.After).Skip(1)).ToList();
        var rows = ImmutableArray.CreateBuilder<RequestReport>();
        foreach (var id in left.Take(query.Limit))
        {
            if (await FindAsync(id, cancellationToken) is { } report && report.State == (query.State ?? report.State))
                rows.Add(report with { Request = default, Document = default });
        }

        return new HistoryPage(rows.ToImmutable(), left.Count > query.Limit ? left[query.Limit - 1].ToString() : null);
    }

    /// <summary>Ends an open change that can't take effect any more, or stores what it waits for.</summary>
    /// <returns>Why it can't be executed now; null where only enclaves can tell.</returns>
    public async Task<Refusal?> SettleAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        if (stored.Get().Value is not { State: RequestState.Open } report)
            return null;
        var obstacle = await ObstacleAsync(stored.Request, report, cancellationToken);
        if (obstacle is not null && obstacle != report.Refusal?.ToRefusal())
            await stored.SaveAsync(RequestDecisions.Refuse(report, obstacle, time.GetUtcNow()));
        else if (obstacle is null && stored.Request is ChangePolicyRequest && report.Refusal?.ToRefusal().Code == RefusalCode.PolicyWaiting)
            await stored.SaveAsync(report with { Refusal = null });
        return obstacle;
    }

    /// <summary>The same without storing anything: <c>policy.waiting</c>, <c>policy.superseded</c> or null.</summary>
    public async Task<Refusal?> ObstacleAsync(Request request, RequestReport report, CancellationToken cancellationToken)
    {
        if (request is not ChangePolicyRequest change || report.Parts.Any(part => part.Node is not null))
            return null;

        // Looking for its policy first brings one that another site has put in force.
        var before = await policies.FindAsync(grains, change, cancellationToken);
        var inForce = await policies.InForceAsync(grains, change.Key, change.Clusters?.All ?? [change.Cluster], cancellationToken);
        if (inForce is null || inForce.Hash() == change.Replaces || !KeyPolicy.Parse(report.Document.Span).Is(out var next, out _))
            return null;

        // Unless another request has brought its policy, it has taken effect, and a crash has kept its record from saying so.
        var needless = new Refusal(RefusalCode.PolicySuperseded, $"'{inForce.KeyId}' has this change already, by another request");
        if (inForce.Hash() == change.NextPolicy || await grains.FindFormerPolicyAsync(change.NextPolicy, cancellationToken) is not null)
            return (await BringingAsync(change.Key, change.NextPolicy, cancellationToken)).Exists(IsDone) ? needless : null;
        if (before is not null && PolicyEdit.Between(before, next)?.IsIn(inForce) is true && next.Number <= inForce.Number + 1)
            return needless;
        return next.Number <= inForce.Number + 1
            ? Overtaken($"another change of '{inForce.KeyId}' took effect first")
            : await ObstacleAheadAsync(change, cancellationToken);
    }

    private static Refusal Overtaken(string why) => new(RefusalCode.PolicySuperseded, $"{why}; ask for it again");

    private static bool IsDone(RequestReport report) => report.State == RequestState.Done;

    private static string WhatKeeps(RequestReport open) =>
        open.ExecutesWhenApproved ? "is still open" : "somebody must execute once it is approved";

    private async Task<Refusal?> ObstacleAheadAsync(ChangePolicyRequest change, CancellationToken cancellationToken)
    {
        var ahead = await BringingAsync(change.Key, change.Replaces, cancellationToken);
        if (ahead is [] || ahead.Exists(IsDone))
            return null;
        return ahead.Find(report => report.State == RequestState.Open) is { } open
            ? new Refusal(RefusalCode.PolicyWaiting, $"it follows the change in request {open.RequestId}, which {WhatKeeps(open)}")
            : Overtaken($"it was to follow the change in request {ahead[^1].RequestId}, which has ended without effect");
    }

    // The listed requests that ask for this policy.
    private async Task<List<RequestReport>> BringingAsync(Hash256 key, Hash256 policy, CancellationToken cancellationToken)
    {
        var found = new List<RequestReport>();
        foreach (var one in (await grains.ChangesOf(key).ListAsync(cancellationToken)).Changes.Where(one => one.NextPolicy == policy))
        {
            if (await FindAsync(one.Request, cancellationToken) is { } report)
                found.Add(report);
        }

        return found;
    }

    private async Task<RequestReport?> FindAsync(RequestId id, CancellationToken cancellationToken) =>
        (await records.FindAsync(id, cancellationToken)).Report is { } report ? RequestDecisions.At(report, time.GetUtcNow()) : null;
}
