namespace VaultGrid.Grains.Wallets;

/// <summary>One commit that makes an account's payments what some firm notes say. It is made under the account's lock.</summary>
internal sealed class PaymentReplay(IWalletStore store, AccountState ledger, IChainAccount onChain)
{
    private const string Displaced = "a payment that the database had forgotten has taken its place; order it anew, under the same id";

    private readonly Dictionary<string, Payment> _changed = new(WalletNames.Same);
    private readonly HashSet<long> _numbers = [];
    private long _highest = ledger.Account.Payments;

    public IReadOnlyCollection<Payment> Changed => _changed.Values;

    /// <summary>The ids among them that notes have changed. The others had to give way, which is not noted yet.</summary>
    public HashSet<string> Noted { get; } = [];

    /// <summary>The payments under way that are changed, as they were.</summary>
    public List<Payment> Overruled { get; } = [];

    public async Task ApplyAsync(IEnumerable<Payment> notes)
    {
        foreach (var noted in notes)
        {
            var stored = _changed.GetValueOrDefault(noted.Id) ?? await ledger.FindInAnyCaseAsync(noted.Id);
            if (ReplayRules.After(stored, noted) is not { } next)
                continue;

            // Payouts that share a transaction end together.
            if (stored is { Batch.Carrier: not null } && stored.Batch != next.Batch)
                Free(stored);
            var number = stored?.Ordered == next.Ordered ? stored.Number : await NumberAsync(next.Number);
            Put(stored, next with { Account = ledger.Account.Name, Id = stored?.Id ?? next.Id, Number = number });
            Noted.Add(stored?.Id ?? next.Id);
        }

        var sent = Changed.Where(payment => payment.State != PaymentState.Dropped).ToList();
        foreach (var rival in ledger.Open.Where(open => !_changed.ContainsKey(open.Id) && IsSurelyUnsent(open)))
        {
            if (sent.Exists(payment => onChain.ExcludeEachOther(payment, rival)))
                Free(rival);
        }
    }

    public async Task ApplySettlementsAsync(IEnumerable<Payment> ends)
    {
        foreach (var noted in ends)
        {
            var stored = _changed.GetValueOrDefault(noted.Id) ?? await ledger.FindAsync(noted.Id);
            if (ReplayRules.AfterEnd(stored, noted) is not { } next)
                continue;
            Put(stored, next);
            Noted.Add(next.Id);
        }
    }

    // Whoever has the key or another site may have sent it. Then only the chain can tell.
    private bool IsSurelyUnsent(Payment payment) =>
        ledger.Account.Key is not null
        && payment.Versions.All(version => !version.MayBeSigned && (version.Hash is null || IsUnnoted(payment, version.Hash)));

    // Where notes may be lost, only the activation that saw it signed knows that it had none.
    private bool IsUnnoted(Payment payment, string hash) =>
        ledger.Unnoted.Contains(hash)
        || (ledger.Account.ChainRule is not { IsDoubted: true } && ledger.Replica.State.LacksSignatureOf(payment));

    private void Free(Payment payment)
    {
        foreach (var payout in ledger.WithPayouts(payment).Where(payout => !_changed.ContainsKey(payout.Id)))
            Put(payout, payout.RecoveredAsDropped(PaymentFate.Freed, Displaced));
    }

    private void Put(Payment? before, Payment after)
    {
        if (before?.Pending() is not null)
            Overruled.Add(before);
        _changed[after.Id] = after;
    }

    // A payment keeps its number where that is free, since a batch finds its payouts by their numbers.
    private async Task<long> NumberAsync(long noted)
    {
        var isTaken = _numbers.Contains(noted) || (noted <= ledger.Account.Payments && await IsStoredAsync(noted));
        var number = isTaken ? _highest + 1 : noted;
        _highest = Math.Max(_highest, number);
        _numbers.Add(number);
        return number;
    }

    private async Task<bool> IsStoredAsync(long number) =>
        await store.ListPaymentsAsync(ledger.Account.Name, number + 1, 1, CancellationToken.None) is [var found] && found.Number == number;
}
