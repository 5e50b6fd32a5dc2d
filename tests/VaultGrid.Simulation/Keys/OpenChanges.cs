namespace VaultGrid.Simulation;

/// <summary>Changes that are open at once, and that the grid executes by itself. People approve them in any order, or reject one.</summary>
internal sealed class OpenChanges(KeptKey key, Estate estate)
{
    private const int Count = 3;

    private readonly List<RequestId> _filed = [];

    private IVaultGrid Grid => estate.Home.Grid;

    /// <summary>Files changes side by side. The last to be decided may be left open.</summary>
    public async Task DecideSomeAsync(Scene scene, Dice dice)
    {
        var (inForce, holders) = await key.DescribeAsync(estate.Home);
        var changes = new List<RequestId>();
        for (var markup = 0u; markup < Count; markup++)
            changes.Add(await FileAsync(inForce, PolicyChanges.NextPrice(scene, inForce, 100 * markup), holders));

        foreach (var change in changes.OrderBy(_ => dice.Below(1000)).Skip(dice.Below(2)).ToList())
        {
            await (dice.OneIn(6) ? RejectAsync(change) : ApproveAsync(change));
            await estate.World.SleepAsync(dice.Of(0, 2));
        }
    }

    /// <summary>Decides what is still open, and sets back until each change is in force or says why it isn't.</summary>
    public async Task DemandEndedAsync()
    {
        string? open = null;
        foreach (var change in _filed)
        {
            var found = await NewestAsync(change);
            if (found.Refusal?.Code == RefusalCode.RequestUnknown && estate.HasForgotten)
                continue;
            var status = await Task.FromResult(found).OrSetback();
            var next = PolicyOf(status);
            if (status.State == "open")
            {
                var isUnwanted = status.Rejections is [_, ..] || await HasLostItsBasisAsync(next);
                await (isUnwanted ? RejectAsync(change) : ApproveAsync(change));

                // A database can go back to between a filing and its wish. The approver then offers to carry the change out.
                if (!isUnwanted && estate.HasForgotten && status.ExecutesWhenApproved is not true)
                    _ = await Grid.ExecuteAsync(status.RequestId, default);
                open ??= $"the change to policy {next.Number} is open: {status.Refusal?.Detail}";
                continue;
            }

            var isTrue = status.State == "done" ? estate.Judge.Order.PinnablePolicies.Contains(next.Hash()) : status.Refusal is not null;
            Setbacks.Unless(isTrue, $"the change to policy {next.Number} is called {status.State}");
        }

        Setbacks.Unless(open is null, open!);
    }

    public async Task<RequestId> FileAsync(KeyPolicy basis, Outcome<KeyPolicy> change, IReadOnlyList<NodeId> holders)
    {
        var next = await Task.FromResult(change).OrSetback();
        var asked = estate.Admins.Papers.ChangePolicy(key.Key, basis, next) with { Removes = PayeeRemoval.MarksOf(basis, next) };
        var request = RequestDocument.Of(Administrators.For(asked, holders));
        await Grid.SubmitAsync(new RequestSubmission(request.Utf8, next.ToUtf8()) { ExecuteWhenApproved = true }, default).OrSetback();
        if (asked.Removes.IsEmpty)
            _filed.Add(asked.Id);
        return asked.Id;
    }

    // Only from here on may it be in force, so a change that another's approval enacts breaks a promise.
    public async Task ApproveAsync(RequestId change)
    {
        if (!(await NewestAsync(change)).Is(out var newest, out _))
            return;
        estate.Judge.Order.Executing(PolicyOf(newest));
        _ = await estate.Admins.ApproveAsync(estate.Home, newest.RequestId).WhyNot();
    }

    /// <summary>The request, or the last that the grid has filed in its place.</summary>
    public async Task<Outcome<RequestStatus>> NewestAsync(RequestId change)
    {
        var found = await Grid.GetRequestAsync(change, default);
        return found.Is(out var status, out _) && status.RefiledAs is { } again ? await NewestAsync(again) : found;
    }

    private static KeyPolicy PolicyOf(RequestStatus status) => KeyPolicy.Parse(status.Document!.Value.Span).Value;

    // A restore has lost the policy that it builds on. People reject such a change.
    private async Task<bool> HasLostItsBasisAsync(KeyPolicy next) =>
        estate.Judge.Restores > 0 && next.Number - 1 > (await key.DescribeAsync(estate.Home)).Policy.Number;

    private async Task RejectAsync(RequestId change)
    {
        var filed = await NewestAsync(change).OrSetback();
        foreach (var no in estate.Admins.Papers.Admins.Take(2).Select(admin => admin.Reject(filed.Hash)))
            _ = await Grid.RejectAsync(filed.RequestId, new(no.Certificate, no.Signature, Rejections.Reason), default);
    }
}
