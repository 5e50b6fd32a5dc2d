using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// One step of a pass over an account's deposits. A sweep is stored before its payments are ordered, and their ids follow from its own, so
/// a step that is cut short anywhere is simply taken again.
/// </summary>
internal sealed class SweepPass(
    SweepTerms terms,
    ISweepChain chain,
    SweepPayments payments,
    SweepClearances clearances,
    ISweepStore store,
    IHeldStore held,
    TimeProvider time
)
{
    private const int MostUnderWay = 256,
        MostBegun = 32,
        PageLength = 256;

    // Only time cures a limit that is used up. Each try is a payment's events, a request and a line of the audit log.
    private static readonly TimeSpan RefusedPause = TimeSpan.FromMinutes(1);

    private string Account => terms.Account.Name;

    /// <summary>Takes each sweep under way as far as it can go.</summary>
    public async Task<List<SweepReport>> AdvanceAsync(CancellationToken cancellationToken) =>
        await AdvanceAsync(await store.ListUnderWayAsync(Account, cancellationToken), cancellationToken);

    /// <summary>Begins the sweeps that a page of the queue is worth, and tells where the next page begins.</summary>
    public async Task<Outcome<WalletPage<SweepReport>>> BeginAsync(CancellationToken cancellationToken)
    {
        // The number before the queue: where another activation takes deposits meanwhile, it has taken the next number too.
        var number = await store.ListAsync(Account, long.MaxValue, 1, cancellationToken) is [var newest] ? newest.Number : 0;
        var underWay = (await store.ListUnderWayAsync(Account, cancellationToken)).ToList();
        var priced = await chain.BarsAsync(cancellationToken);
        var bars = (priced.Refusal is null ? priced.Value : terms.Thresholds).ToDictionary(
            bar => bar.Key.ContractAddress ?? "",
            bar => bar.Value
        );
        var (queued, next) = await PageAsync(bars, cancellationToken);
        if (queued.Count == 0 || underWay.Count >= MostUnderWay)
            return new WalletPage<SweepReport>([]);
        if (priced.Refusal is { } refusal)
            return refusal;
        if (!(await clearances.KeepClearedAsync(queued, cancellationToken)).Is(out var cleared, out var unheld))
            return unheld;
        var candidates = await chain.GroupAsync(await WithoutDustAsync(cleared, bars), cancellationToken);

        var begun = new List<Sweep>();
        foreach (var candidate in candidates)
        {
            if (begun.Count == MostBegun || underWay.Count == MostUnderWay)
            {
                next = begun[^1].From;
                break;
            }

            if (underWay.Exists(other => other.From == candidate.Deposits[0].Address))
                continue;
            if (await OpenAsync(candidate, number + 1, cancellationToken) is not { } sweep)
                continue;
            var payer = sweep.Payer == Account ? null : new DepositPayer(terms.Account, sweep.From!, sweep.Path!);
            if (!await store.AddAsync(sweep, payer))
                return new Refusal(RefusalCode.GridUnavailable, $"another silo has just swept '{Account}'; the order may be repeated");
            number++;
            begun.Add(sweep);
            underWay.Add(sweep);
        }

        return new WalletPage<SweepReport>([.. await AdvanceAsync(begun, cancellationToken)], next);
    }

    // A page ends with a whole address. One that fills it goes on in the next, or anybody could hide its deposits behind dust.
    private async Task<(IReadOnlyList<Movement> Queued, string? Next)> PageAsync(
        Dictionary<string, UInt256> bars,
        CancellationToken cancellationToken
    )
    {
        var queued = await store.ListQueuedAsync(Account, bars, QueuePlace.Of(terms.Order.After), PageLength, cancellationToken);
        if (queued.Count < PageLength)
            return (queued, null);
        var whole = queued.TakeWhile(deposit => deposit.Address != queued[^1].Address).ToList();
        return whole.Count == 0 ? (queued, QueuePlace.CursorAfter(queued[^1])) : (whole, whole[^1].Address);
    }

    // No later pass reads dust, until its address gets another deposit or its bar falls to it.
    private async Task<List<Movement>> WithoutDustAsync(IReadOnlyList<Movement> queued, Dictionary<string, UInt256> bars)
    {
        var swept = queued.Where(deposit => bars.ContainsKey(deposit.Asset.Contract ?? "")).ToList();
        var piles = swept.GroupBy(chain.PileOf, deposit => deposit.Amount).ToDictionary(pile => pile.Key, pile => pile.Total());
        var isDust = swept.ToLookup(deposit => piles[chain.PileOf(deposit)] < bars[deposit.Asset.Contract ?? ""]);
        if (isDust[true].Any())
            await store.NoteDustAsync([.. isDust[true].Select(deposit => (deposit.Id, piles[chain.PileOf(deposit)]))]);
        return [.. isDust[false]];
    }

    private async Task<Sweep?> OpenAsync(SweepCandidate candidate, long number, CancellationToken cancellationToken)
    {
        var last = await store.FindLastAsync(Account, candidate.Place, cancellationToken);
        var failed = last is { State: SweepState.Failed } && !terms.Order.Retry ? last : null;
        if (failed is { IsHeld: true })
            return null;

        ImmutableArray<string> deposits = [.. candidate.Deposits.Select(deposit => deposit.Id)];
        var sweep = new Sweep
        {
            Account = Account,
            Id = SweepDecisions.IdOf(deposits, last),
            Number = number,
            Place = candidate.Place,
            Asset = terms.AssetOf(candidate.Deposits[0].Asset)!.Unit(),
            Amount = candidate.Deposits.Select(deposit => deposit.Amount).Total(),
            Deposits = deposits,
            Payer = Account,
            IsOutOfTopUps = failed is { IsOutOfTopUps: true },
            Begun = time.GetUtcNow(),
        };
        return await chain.OpenAsync(sweep, candidate.Deposits[0], cancellationToken);
    }

    private async Task<List<SweepReport>> AdvanceAsync(IReadOnlyList<Sweep> sweeps, CancellationToken cancellationToken)
    {
        var reports = new List<SweepReport>();
        var frozen = sweeps.Count == 0 ? [] : await held.ListInSweepsAsync(Account, cancellationToken);
        foreach (var some in sweeps.Chunk(WalletLimits.Questions))
            reports.AddRange(await Task.WhenAll(some.Select(sweep => AdvanceAsync(sweep, frozen, cancellationToken))));
        return reports;
    }

    private async Task<SweepReport> AdvanceAsync(Sweep sweep, IReadOnlyList<Movement> frozen, CancellationToken cancellationToken)
    {
        var report = await payments.ReportAsync(sweep, cancellationToken);
        Sweep? stopped = null;
        if (frozen.FirstOrDefault(deposit => sweep.Deposits.Contains(deposit.Id)) is { } late)
        {
            // What is signed goes on, and the freeze follows it.
            report = await payments.FreeUnsignedAsync(report, terms.Order.Caller, cancellationToken);
            stopped = report.Transfer is null
                ? sweep.Failed($"deposit {late.Id} is frozen; a later sweep takes the others", report.TopUp)
                : null;
        }

        report = (stopped ?? sweep.After(report.TopUp, report.Transfer) ?? await PausedAsync(sweep, cancellationToken)) is { } followed
            ? report with
            {
                Sweep = followed,
            }
            : await payments.ReportAsync(await chain.OrderAsync(sweep, report.TopUp, cancellationToken), cancellationToken);
        if (report.Sweep != sweep)
            await store.ChangeAsync(report.Sweep);
        return await clearances.AddToAsync(report, cancellationToken);
    }

    private async Task<Sweep?> PausedAsync(Sweep sweep, CancellationToken cancellationToken)
    {
        if (terms.Order.Retry || await payments.LastFreedAsync(sweep, cancellationToken) is not { } freed)
            return null;
        const string Why = "its sweeper or the rules have refused to sign; it is tried again after a minute";
        return time.GetUtcNow().IsWithin(RefusedPause, freed) ? sweep with { Detail = Why } : null;
    }
}
