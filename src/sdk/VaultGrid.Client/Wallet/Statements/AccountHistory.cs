namespace VaultGrid.Client;

/// <summary>Reads all that a statement is made of. A payment of any age may end in its period, so every page is read.</summary>
internal sealed class AccountHistory(IWallet wallet, WalletAccountStatus account, CancellationToken cancellation)
{
    // Gas, sweeps and change. Those of the account's own payments are taken out as these are read.
    private readonly Dictionary<string, List<DepositStatus>> _internal = [];

    // Tokens that a payment brought in are deposits too, and have their line already.
    private readonly HashSet<(string? Hash, string? Contract)> _brought = [];

    private delegate Task<Outcome<Page<T>>> Lister<T>(string account, PageQuery page, CancellationToken cancellationToken);

    /// <summary>The finished ones, oldest first.</summary>
    public List<ReconciliationStatus> Reconciliations { get; private set; } = [];

    public StatementPrices Prices { get; private set; } = new([]);

    public static async Task<Outcome<AccountHistory>> OpenAsync(IWallet wallet, string name, CancellationToken cancellation)
    {
        if (!(await wallet.GetAccountAsync(name, cancellation).ConfigureAwait(false)).Is(out var account, out var refusal))
            return refusal;
        var history = new AccountHistory(wallet, account, cancellation);
        return await history.PrepareAsync().ConfigureAwait(false) is { } unread ? unread : history;
    }

    /// <summary>The lines of each payment, deposit and internal transfer. A refusal is the last item.</summary>
    public async IAsyncEnumerable<Outcome<Entry>> ReadAsync()
    {
        var payments = EachAsync<PaymentStatus>(wallet.ListPaymentsAsync, mayLack: false)
            .Concat(EachAsync<PaymentStatus>(wallet.ListAddressPaymentsAsync));
        await foreach (var payment in payments.ConfigureAwait(false))
            yield return payment.Then(EntryOf);

        var deposits = EachAsync<DepositStatus>(
            (name, page, cancel) => wallet.ListDepositsAsync(name, new() { After = page.After, Limit = page.Limit }, cancel)
        );
        await foreach (var deposit in deposits.ConfigureAwait(false))
            yield return deposit.Then<Entry>(one => new Entry(IsBrought(one) ? [] : StatementLine.Of(one, "deposit")));

        foreach (var transfer in _internal.Values.SelectMany(same => same))
            yield return new Entry(StatementLine.Of(transfer, "internal"));
    }

    private async Task<Refusal?> PrepareAsync()
    {
        if (!(await AllAsync<PricePeriod>(wallet.ListPricesAsync).ConfigureAwait(false)).Is(out var prices, out var refusal))
            return refusal;
        Prices = new(prices);
        if (!(await AllAsync<DepositStatus>(wallet.ListInternalTransfersAsync).ConfigureAwait(false)).Is(out var transfers, out refusal))
            return refusal;
        foreach (var same in transfers.AsEnumerable().Reverse().DistinctBy(one => one.Id).GroupBy(one => one.Hash ?? one.Id))
            _internal[same.Key] = [.. same];

        // Without its deposit addresses' payments, an earlier version's lines would not lead to its balances.
        var probe = await wallet.ListAddressPaymentsAsync(account.Name, new() { Limit = 1 }, cancellation).ConfigureAwait(false);
        if (probe.Refusal is { } untold)
            return IsOfEarlierVersion(untold) ? null : untold;
        if (!(await AllAsync<ReconciliationStatus>(wallet.ListReconciliationsAsync).ConfigureAwait(false)).Is(out var all, out refusal))
            return refusal;
        Reconciliations = [.. all.Where(one => one is { Finished: not null, Block: not null }).OrderBy(one => one.Number)];
        return null;
    }

    private static bool IsOfEarlierVersion(Refusal refusal) => refusal.Code is RefusalCode.InputUnsupported or RefusalCode.ResourceUnknown;

    private bool IsBrought(DepositStatus deposit) => deposit.Reference is null && _brought.Contains((deposit.Hash, deposit.Contract));

    private Outcome<Entry> EntryOf(PaymentStatus payment)
    {
        // Only its family knows whether a sweep takes anything out of the account.
        var family = ChainFamilies.Of(payment.Chain);
        if (payment.Sweep is not null && family.Refusal is { } unknown)
            return unknown;
        var isInnerSweep = payment.Sweep is not null && family.Value.SweepsWithinAccount;
        var hashes = payment.Transactions.Select(sent => sent.Hash).Append(payment.Hash).OfType<string>();
        var kept = hashes
            .SelectMany(hash => _internal.Remove(hash, out var own) ? own : [])
            .Select(transfer => transfer.Address)
            .ToHashSet();
        var isOwn = payment.Account == account.Name;
        var lines = StatementLine.Of(payment, to =>
            isInnerSweep || kept.Contains(to) || (to == account.Address && (isOwn || payment.Sweep is not null))
        );

        if (isOwn)
            _brought.UnionWith(lines.Where(line => line.Received != "0").Select(line => (line.Hash, line.Contract)));
        else
            lines.RemoveAll(line => line.Received != "0");
        return new Entry(lines, IsPayment: true);
    }

    private async Task<Outcome<List<T>>> AllAsync<T>(Lister<T> list)
        where T : notnull
    {
        var all = await EachAsync(list).ToListAsync(cancellation).ConfigureAwait(false);
        return all is [.., { Refusal: { } refusal }] ? refusal : all.ConvertAll(item => item.Value);
    }

    private async IAsyncEnumerable<Outcome<T>> EachAsync<T>(Lister<T> list, bool mayLack = true)
        where T : notnull
    {
        await foreach (
            var listed in Listing.PagesAsync(page => list(account.Name, page, cancellation), new PageQuery()).ConfigureAwait(false)
        )
        {
            if (!listed.Is(out var page, out var refusal))
            {
                if (!mayLack || !IsOfEarlierVersion(refusal))
                    yield return refusal;
                yield break;
            }

            // Only a first page can be lacking. Later, that would cut the statement short in silence.
            mayLack = false;
            foreach (var item in page.Items)
                yield return item;
        }
    }

    internal sealed record Entry(List<StatementLine> Lines, bool IsPayment = false);
}
