namespace VaultGrid.Simulation;

/// <summary>The reviewer, and the record of what she has decided about customers' deposits.</summary>
internal sealed class Reviews(Scene scene, Desk desk, ListedFunds listed)
{
    private readonly List<Decision> _decisions = [];
    private Task _deciding = Task.CompletedTask;

    public Reviewer Reviewer => new(Grid, desk.Reviewer!, Site.Cluster, scene.Key.Key) { Time = World.Clock };

    private World World => desk.World;

    private Site Site => desk.Estate.Home;

    private IVaultGrid Grid => field ??= Site.GridFor(desk.Reviewer!.Certificate.Identity, World.Clock);

    /// <summary>Takes any decision that a drawn case allows, but clears no sanctioned sender.</summary>
    public async Task ReviewAsync(Dice dice)
    {
        var cases = await ListAsync(ScreeningStates.Waiting);
        if (cases is [] && dice.OneIn(2))
            cases = await ListAsync(dice.Of(ScreeningStates.Refused, ScreeningStates.Frozen, ScreeningStates.Frozen));
        if (cases is [])
            cases = await ListAsync(ScreeningStates.Cleared);
        Setbacks.Unless(cases is not [], "there is no case");
        var chosen = dice.Of(cases);
        await DecideAsync(chosen, listed.Has(chosen.Deposit!) ? ReviewDecision.Block : dice.Of(Reviewer.ChoicesFor(chosen)));
    }

    /// <summary>On an EVM chain, a refused deposit keeps its whole address out of sweeps until it is blocked.</summary>
    public async Task BlockRefusedAsync()
    {
        foreach (var refused in desk.IsScreened ? await ListAsync(ScreeningStates.Refused) : [])
            await DecideAsync(refused, ReviewDecision.Block);
    }

    public async Task DecideAsync(string deposit, ReviewDecision kind) => await DecideAsync(await FindAsync(deposit), kind);

    public Task<ScreeningStatus> FindAsync(string deposit) => Reviewer.FindAsync(deposit, default).OrSetback();

    /// <summary>The most that such decisions keep at an address, whatever the reviewer was told.</summary>
    public decimal MayKeep(string address, Asset asset, params ReviewDecision[] kinds) =>
        At(address, asset)
            .Where(history => history[^1] is not { Kind: ReviewDecision.Clear, Acknowledged: not null } && !listed.Has(history[0].Deposit))
            .Where(history => history.Exists(decision => kinds.Contains(decision.Kind)))
            .Sum(history => Asset.Parse(history[0].Deposit.Amount));

    public IEnumerable<DepositStatus> SurelyFrozen(string address, Asset asset) =>
        from history in At(address, asset)
        let since = history.Skip(history.FindLastIndex(decision => decision.Kind == ReviewDecision.Clear) + 1)
        where since.Any(decision => decision is { Kind: ReviewDecision.Freeze, Acknowledged: not null })
        select history[^1].Deposit;

    /// <summary>Only the quorum takes a refusal or a block back.</summary>
    public void JudgeClearance(GridEvent final)
    {
        var earlier = _decisions.Where(decision =>
            decision.Deposit.Id == final.Data.Deposit!.Id && decision.Acknowledged < final.Timestamp
        );
        if (earlier.FirstOrDefault(decision => decision.Kind is ReviewDecision.Refuse or ReviewDecision.Block) is { } refusal)
            World.Break(Promise.ReviewHolds, $"a deposit of {refusal.Deposit.Reference} is final, after the reviewer's '{refusal.Kind}'");
    }

    private IEnumerable<List<Decision>> At(string address, Asset asset) =>
        _decisions
            .Where(decision => decision.Deposit.Address == address && decision.Deposit.Asset == asset.Symbol)
            .GroupBy(decision => decision.Deposit.Id, (_, history) => history.ToList());

    private async Task<List<ScreeningStatus>> ListAsync(string state)
    {
        var query = new ScreeningQuery { State = state, Limit = PageQuery.LimitMax };
        var page = await Grid.Wallet.ListScreeningsAsync(Site.Cluster, scene.Key.Key, query, default).OrSetback();
        return [.. page.Items.Where(one => one.Deposit?.Reference is not null)];
    }

    private async Task DecideAsync(ScreeningStatus chosen, ReviewDecision kind)
    {
        // Overlapping decisions could take effect in another order than the record's.
        Setbacks.Unless(_deciding.IsCompleted, "the reviewer is busy");
        var decision = new Decision(chosen.Deposit!, kind);
        _decisions.Add(decision);
        _deciding = Reviewer.DecideAsync(chosen, kind, "case 17", default).OrSetback();
        await _deciding;
        decision.Acknowledged = World.Clock.GetUtcNow();
        World.Trace.Tell(
            $"the reviewer says '{kind}' of {decision.Deposit.Amount} {decision.Deposit.Asset} of {decision.Deposit.Reference}"
        );
        World.Reach(Mark.ReviewerRefused, kind == ReviewDecision.Refuse);
    }

    private sealed record Decision(DepositStatus Deposit, ReviewDecision Kind)
    {
        public DateTimeOffset? Acknowledged { get; set; }
    }
}
