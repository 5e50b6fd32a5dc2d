namespace VaultGrid.Chain.Bitcoin;

/// <summary>Selects coins that pay an amount and the fee, and fit into one transaction and its PSBT; then builds that PSBT.</summary>
internal sealed class CoinSelection
{
    private readonly AccountScripts _account;
    private readonly PreviousTransactions _previous;
    private readonly SpendingTerms _terms;
    private readonly PlannedOutput _change;
    private readonly SignedSize _cancellation;

    // Largest first, without those that cost more than they bring.
    private readonly List<Coin> _coins;

    public CoinSelection(AccountScripts account, PreviousTransactions previous, SpendingTerms terms, IEnumerable<Coin> coins, Place change)
    {
        (_account, _previous, _terms) = (account, previous, terms);
        _change = new PlannedOutput(account.ScriptAt(change), 0, change);
        _cancellation = new SignedSize(account, [_change.Script]);

        var costOfInput = terms.Rate.For(_cancellation.OfInput);
        _coins = [.. coins.Where(coin => coin.Amount > costOfInput).OrderByDescending(coin => coin.Amount)];
    }

    public static ulong Total(IEnumerable<Coin> coins) => coins.Aggregate(0UL, (sum, coin) => sum + coin.Amount);

    /// <summary>The smallest coin that pays it all and leaves change, from which the fee can be raised; else the largest coins.</summary>
    public async Task<Outcome<PreparedPsbt>> PayAsync(IReadOnlyList<PlannedOutput> payees)
    {
        if (payees.Count == 0 || payees.Sum(payee => (decimal)payee.Amount) > TransactionOutput.MostAmount)
            return new Refusal(RefusalCode.InputMalformed, "a transaction pays at least one payee, and no more bitcoin than there are");
        if (payees.FirstOrDefault(payee => payee.Amount < payee.Dust) is { } tiny)
        {
            return new Refusal(
                RefusalCode.InputMalformed,
                $"{tiny.Amount} satoshi are dust: blockchain nodes pass on no payment of less than {tiny.Dust} to such an address"
            );
        }

        var paid = payees.Aggregate(0UL, (sum, payee) => sum + payee.Amount);
        var (withChange, withoutChange) = (SizeOf([.. payees, _change]), SizeOf(payees));
        bool LeavesChange(int inputs, ulong total) => total >= NeededFor(paid + _change.Dust, withChange, inputs);

        // Change that would be dust goes to the miner.
        bool IsEnough(int inputs, ulong total) =>
            LeavesChange(inputs, total)
            || (total >= paid + FeeOf(withoutChange, inputs) && total >= NeededToCancel(total - paid, withoutChange, inputs));

        var all = Math.Max(_coins.Count, 1);
        if (!IsEnough(all, Total(_coins)))
            return Lacking(Total(_coins), paid, withoutChange, all);

        var packing = new CoinPacking(_account, _previous, [.. payees, _change], _terms.MaxPsbtLength);
        var alone = _coins.TakeWhile(coin => LeavesChange(1, coin.Amount)).Reverse();
        if (!(await packing.FirstThatFitsAsync(alone)).Is(out var spent, out var refusal))
            return refusal;
        if (spent.Count == 0 && !(await packing.FillAsync(_coins, IsEnough)).Is(out spent, out refusal))
            return refusal;
        if (spent.Count == 0 || !IsEnough(spent.Count, Total(spent)))
            return TooLarge(spent);

        return await BuildAsync(
            spent,
            LeavesChange(spent.Count, Total(spent))
                ? [.. payees, _change with { Amount = Total(spent) - paid - FeeOf(withChange, spent.Count) }]
                : payees
        );
    }

    /// <summary>All coins, or as many as fit.</summary>
    public async Task<Outcome<PreparedPsbt>> SweepAsync(PlannedOutput payee)
    {
        var packing = new CoinPacking(_account, _previous, [payee, _change], _terms.MaxPsbtLength);
        if (!(await packing.FillAsync(_coins, isEnough: (_, _) => false)).Is(out var spent, out var refusal))
            return refusal;
        if (spent.Count == 0 && _coins.Count > 0)
            return TooLarge(spent);

        var (size, inputs) = (SizeOf([payee]), Math.Max(spent.Count, 1));
        if (Total(spent) < NeededFor(payee.Dust, size, inputs))
            return Lacking(Total(spent), payee.Dust, size, inputs);

        var built = await BuildAsync(spent, [payee with { Amount = Total(spent) - FeeOf(size, inputs) }]);
        return built.Then<PreparedPsbt>(prepared => prepared with { Left = [.. _coins.Except(spent)] });
    }

    private Refusal Lacking(ulong has, ulong paid, SignedSize size, int inputs)
    {
        var needs = paid + FeeOf(size, inputs);
        return new Refusal(
            RefusalCode.ChainFunds,
            has < needs
                ? $"the account can spend {BitcoinAmount.ToBitcoin(has)} BTC and needs {BitcoinAmount.ToBitcoin(needs)} BTC with the fee"
                : $"the account can spend {BitcoinAmount.ToBitcoin(has)} BTC, too little to cancel the payment if it gets stuck: add coins"
        );
    }

    private Refusal TooLarge(List<Coin> fitting)
    {
        var limit = $"a PSBT of {_terms.MaxPsbtLength / 1024} KiB";
        return new Refusal(
            RefusalCode.InputTooLarge,
            fitting.Count == 0
                ? $"no coin fits into {limit} with the transaction that created it: spend it with a PSBT from another wallet"
                : $"only {fitting.Count} coins with {BitcoinAmount.ToBitcoin(Total(fitting))} BTC fit into one transaction and {limit}: "
                    + "pay in parts, or first sweep the account to its own address"
        );
    }

    private SignedSize SizeOf(IEnumerable<PlannedOutput> outputs) => new(_account, outputs.Select(output => output.Script));

    private ulong FeeOf(SignedSize size, int inputs) => _terms.Rate.For(size.Longest(inputs)) + _terms.Shortfall;

    private ulong NeededFor(ulong outputs, SignedSize size, int inputs) =>
        Math.Max(outputs + FeeOf(size, inputs), NeededToCancel(FeeOf(size, inputs), size, inputs));

    // A cancellation pays a higher fee from the same coins, and must return more than dust.
    private ulong NeededToCancel(ulong fee, SignedSize size, int inputs) =>
        _terms.Increment is { } increment
            ? new ReplacementRules(size.Shortest(inputs), _cancellation.Longest(inputs), increment).LeastAfter(fee) + _change.Dust
            : 0;

    private async Task<Outcome<PreparedPsbt>> BuildAsync(List<Coin> spent, IReadOnlyList<PlannedOutput> outputs)
    {
        var proven = new List<ProvenCoin>();
        foreach (var coin in spent)
        {
            if (!(await _previous.ProveAsync(coin)).Is(out var one, out var refusal))
                return refusal;
            proven.Add(one);
        }

        // By amount, so that the order doesn't tell which is the change.
        var psbt = PsbtBuilder.Build(_account, proven, [.. outputs.OrderBy(output => output.Amount)]);
        return PreparedPsbt.Of(psbt, _account.Account, Total(spent) - outputs.Aggregate(0UL, (sum, output) => sum + output.Amount));
    }
}
