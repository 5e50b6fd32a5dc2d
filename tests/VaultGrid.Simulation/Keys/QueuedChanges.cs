namespace VaultGrid.Simulation;

/// <summary>Changes that are open at once, and that the grid executes by itself. People approve them in any order, or reject one.</summary>
internal sealed class QueuedChanges(KeptKey key, Estate estate)
{
    private const int Length = 3;

    private readonly List<(RequestId Id, KeyPolicy Next)> _filed = [];
    private readonly Dictionary<Hash256, RequestSubmission> _submissions = [];

    private IVaultGrid Grid => estate.Home.Grid;

    /// <summary>Files changes that build on each other, and a rival of the first. The last to be decided may be left open.</summary>
    public async Task QueueAsync(Scene scene, Dice dice)
    {
        var (inForce, holders) = await key.DescribeAsync(estate.Home);
        var changes = new List<(RequestId Id, KeyPolicy Next)>();
        for (var basis = inForce; changes.Count < Length; basis = changes[^1].Next)
            changes.Add(await FileAsync(basis, PolicyChanges.NextPrice(scene, basis), holders));
        if (dice.OneIn(3))
            changes.Add(await FileAsync(inForce, PolicyChanges.NextPrice(scene, inForce, markup: 100), holders));

        foreach (var change in changes.OrderBy(_ => dice.Below(1000)).Skip(dice.Below(2)).ToList())
            await (dice.OneIn(6) ? RejectAsync(change.Id) : ApproveAsync(change));
    }

    /// <summary>Decides what is still open, and sets back until each change is in force or says why it isn't.</summary>
    public async Task DemandEndedAsync()
    {
        // A change may wait for one that was filed later, so all get their decision first.
        string? open = null;
        foreach (var change in _filed)
        {
            var found = await Grid.GetRequestAsync(change.Id, default);
            if (found.Refusal?.Code == RefusalCode.RequestUnknown && estate.HasForgotten)
                continue;
            var status = await Task.FromResult(found).OrSetback();
            if (status.State == "open")
            {
                await FileForgottenBasisAsync(status, change.Next);
                var isUnwanted = status.Rejections is [_, ..] || await HasLostItsBasisAsync(status, change.Next);
                await (isUnwanted ? RejectAsync(change.Id) : ApproveAsync(change));
                if (!isUnwanted)
                    await ExecuteIfWishIsLostAsync(status);
                open ??= $"the change to policy {change.Next.Number} is open: {status.Refusal?.Detail}";
                continue;
            }

            var isTrue =
                status.State == "done" ? estate.Judge.Order.PinnablePolicies.Contains(change.Next.Hash()) : status.Refusal is not null;
            Setbacks.Unless(isTrue, $"the change to policy {change.Next.Number} is called {status.State}");
        }

        Setbacks.Unless(open is null, open!);
    }

    public async Task<(RequestId Id, KeyPolicy Next)> FileAsync(KeyPolicy basis, Outcome<KeyPolicy> change, IReadOnlyList<NodeId> holders)
    {
        var next = await Task.FromResult(change).OrSetback();
        var request = RequestDocument.Of(Administrators.For(estate.Admins.Papers.ChangePolicy(key.Key, basis, next), holders));
        var submission = new RequestSubmission(request.Utf8, next.ToUtf8()) { ExecuteWhenApproved = true };
        await Grid.SubmitAsync(submission, default).OrSetback();
        _submissions[next.Hash()] = submission;
        _filed.Add((request.Request.Id, next));
        return _filed[^1];
    }

    // Only from here on may it be in force, so a change that another's approval enacts breaks a promise.
    public async Task ApproveAsync((RequestId Id, KeyPolicy Next) change)
    {
        estate.Judge.Order.Executing(change.Next);
        _ = await estate.Admins.ApproveAsync(estate.Home, change.Id).WhyNot();
    }

    // The grid can't tell a change that its database has lost from one that is yet to be filed, so it waits. People file it again.
    private async Task FileForgottenBasisAsync(RequestStatus open, KeyPolicy next)
    {
        var isStale = estate.HasForgotten && open.Refusal?.Code == RefusalCode.StateStale.Name();
        if (isStale && next.Predecessor is { } basis && _submissions.TryGetValue(basis, out var submission))
            _ = await Grid.SubmitAsync(submission, default);
    }

    // A database can go back to between a filing and its wish. The status shows that, and the approver offers to carry the change out.
    private async Task ExecuteIfWishIsLostAsync(RequestStatus open)
    {
        if (estate.HasForgotten && open.ExecutesWhenApproved is not true)
            _ = await Grid.ExecuteAsync(open.RequestId, default);
    }

    // A restore has lost the policy that it builds on, or the filer of that policy has given up. People reject such a change.
    private async Task<bool> HasLostItsBasisAsync(RequestStatus open, KeyPolicy next)
    {
        if (open.Refusal?.Code != RefusalCode.StateStale.Name())
            return open.Refusal?.Detail.Contains("somebody must execute", StringComparison.Ordinal) is true;

        // A failover can take a change off the key's list and leave its request. Then the grid can't tell its successor of its end.
        if (estate.HasForgotten && _filed.Find(one => one.Next.Hash() == next.Predecessor) is { Next: not null } basis)
        {
            if ((await Grid.GetRequestAsync(basis.Id, default)).Is(out var ahead, out _) && ahead.State == "refused")
                return true;
        }

        var (inForce, _) = await key.DescribeAsync(estate.Home);
        return estate.Judge.Restores > 0 && next.Predecessor != inForce.Hash();
    }

    private async Task RejectAsync(RequestId id)
    {
        var filed = await Grid.GetRequestAsync(id, default).OrSetback();
        foreach (var no in estate.Admins.Papers.Admins.Take(2).Select(admin => admin.Reject(filed.Hash)))
            _ = await Grid.RejectAsync(id, new(no.Certificate, no.Signature, Rejections.Reason), default);
    }
}
