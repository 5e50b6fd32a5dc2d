using NBitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// An account's coins, and PSBTs that spend them.
public sealed partial class BitcoinChain
{
    // No transaction has fewer virtual bytes: one taproot input and one short output.
    private const int SmallestSize = 99;

    /// <summary>
    /// The account's coins that a quorum's wallets list, unconfirmed ones too, without those that a waiting transaction spends. That
    /// depends on what has passed the nodes' pools, and <see cref="CoinsAsync"/> doesn't.
    /// </summary>
    public async Task<Outcome<IReadOnlyList<Coin>>> UnspentAsync(BitcoinAccount account, CancellationToken cancellationToken = default)
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        var gathered = await _nodes.GatherAsync(node => watched.CoinsAt(node).ListAsync(watched), cancellationToken);
        return gathered.Then<IReadOnlyList<Coin>>(poll => CoinView.Agreed(poll.Values, _nodes.Quorum));
    }

    /// <summary>The account's coins in a quorum's blocks, less what its own transactions spend, and with their change.</summary>
    /// <param name="account">The account.</param>
    /// <param name="own">Its transactions, parents before children. Of two that exclude each other, the first counts.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<AccountCoins>> CoinsAsync(
        BitcoinAccount account,
        IReadOnlyList<OwnSpend> own,
        CancellationToken cancellationToken = default
    )
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        var gathered = await _nodes.GatherAsync(node => watched.CoinsAt(node).ReadAsync(watched, own), cancellationToken);
        return gathered.Then<AccountCoins>(poll => CoinView.Agreed([.. poll.Values], _nodes.Quorum));
    }

    /// <summary>
    /// True where a coin is unspent in the blocks, or <paramref name="withPool"/> once the waiting transactions are counted too.
    /// <see cref="UnspentAsync"/> doesn't tell: a node's wallet also leaves out the coins of a transaction that its pool has dropped.
    /// </summary>
    public Task<Outcome<bool>> IsUnspentAsync(Outpoint coin, bool withPool, CancellationToken cancellationToken = default) =>
        _nodes.AgreeAsync(
            async node => await node.UnspentOutputAsync(coin, withPool) is not null,
            isUnspent => isUnspent,
            cancellationToken
        );

    /// <summary>
    /// A PSBT that pays from confirmed coins, with change; <c>chain.funds</c> where they don't suffice. Name as
    /// <paramref name="reserved"/> the inputs of all PSBTs that may still be sent.
    /// </summary>
    public Task<Outcome<PreparedPsbt>> PrepareAsync(
        BitcoinAccount account,
        IReadOnlyList<Payee> payees,
        FeeRate rate,
        IReadOnlySet<Outpoint>? reserved = null,
        CancellationToken cancellationToken = default
    ) => PrepareAsync(account, payees, new SpendingTerms(rate) { Reserved = reserved }, cancellationToken);

    /// <summary>
    /// A PSBT that pays from confirmed coins, or else also from the change of <see cref="SpendingTerms.Parents"/>; <c>chain.funds</c> where
    /// they don't suffice, and <c>input.too-large</c> where those that fit into one PSBT don't.
    /// </summary>
    public Task<Outcome<PreparedPsbt>> PrepareAsync(
        BitcoinAccount account,
        IReadOnlyList<Payee> payees,
        SpendingTerms terms,
        CancellationToken cancellationToken = default
    ) =>
        SpendAsync(
            account,
            terms,
            takesAll: false,
            coins => coins.PayAsync([.. payees.Select(payee => Plan(account, payee))]),
            cancellationToken
        );

    /// <summary>A PSBT that pays all confirmed coins that are worth their fee to one address, as many as fit.</summary>
    public Task<Outcome<PreparedPsbt>> PrepareSweepAsync(
        BitcoinAccount account,
        LockingScript to,
        FeeRate rate,
        IReadOnlySet<Outpoint>? reserved = null,
        CancellationToken cancellationToken = default
    ) => PrepareSweepAsync(account, to, new SpendingTerms(rate) { Reserved = reserved }, cancellationToken);

    /// <summary>
    /// A PSBT that pays all confirmed coins that are worth their fee, and the change of <see cref="SpendingTerms.Parents"/>, to one
    /// address. Those that don't fit are <see cref="PreparedPsbt.Left"/>.
    /// </summary>
    public Task<Outcome<PreparedPsbt>> PrepareSweepAsync(
        BitcoinAccount account,
        LockingScript to,
        SpendingTerms terms,
        CancellationToken cancellationToken = default
    ) => SpendAsync(account, terms, takesAll: true, coins => coins.SweepAsync(Plan(account, new Payee(to, 0))), cancellationToken);

    private PlannedOutput Plan(BitcoinAccount account, Payee payee)
    {
        var script = new Script(payee.Script.Bytes.ToArray());
        return new PlannedOutput(script, payee.Amount, AccountScripts.Of(account).PlaceOf(script, Settings.Addresses));
    }

    private async Task<Outcome<PreparedPsbt>> SpendAsync(
        BitcoinAccount account,
        SpendingTerms terms,
        bool takesAll,
        Func<CoinSelection, Task<Outcome<PreparedPsbt>>> spend,
        CancellationToken cancellationToken
    )
    {
        if (Allowed(terms.Rate).Refusal is { } tooHigh)
            return tooHigh;
        var coins = terms.Unspent;
        if (coins is null && !(await UnspentAsync(account, cancellationToken)).Is(out coins, out var refusal))
            return refusal;

        // Other unconfirmed coins vanish when their sender replaces them, and would take an approved payment with them.
        var free = coins.Where(coin => terms.Reserved?.Contains(coin.Outpoint) != true).ToList();
        var change = WaitingParent.SpendableChange(terms.Parents, free).Where(one => IsWorthSpending(one.Coin, one.Parent)).ToList();
        var watched = Watched(account).Value;
        var previous = new PreviousTransactions(_nodes, watched, cancellationToken);
        foreach (var (_, parent) in change.Where(one => !one.Parent.Transaction.IsEmpty))
            previous.Add(parent.Transaction);

        // As few parents as suffice, since each ties the payment to another.
        for (var parents = takesAll ? change.Count : 0; ; parents++)
        {
            var taken = change[..parents];
            List<Coin> offered = [.. free.Where(coin => coin.Confirmations > 0), .. taken.Select(one => one.Coin)];
            var priced = terms with { Shortfall = taken.Aggregate(0UL, (sum, one) => sum + one.Parent.Shortfall) };

            // On the thread pool, because deriving an account's addresses would hold up the caller's scheduler.
            var prepared = await Task.Run(
                () => spend(new CoinSelection(watched.Scripts, previous, priced, offered, NextChange(coins))),
                cancellationToken
            );
            if (prepared.Refusal is not { Code: RefusalCode.ChainFunds } lacking || offered.Count == coins.Count)
                return prepared;
            if (parents < change.Count)
                continue;

            var held = BitcoinAmount.ToBitcoin(CoinSelection.Total(coins) - CoinSelection.Total(offered));
            return lacking with { Detail = $"{lacking.Detail}; {held} BTC more wait for a block or belong to other payments" };
        }

        // MaxFeeRate also bounds what a transaction pays for its parents.
        bool IsWorthSpending(Coin coin, WaitingParent parent) =>
            coin.Amount > parent.Shortfall && terms.Rate.For(SmallestSize) + parent.Shortfall <= MaxFeeRate.For(SmallestSize);
    }

    // The address after that of the youngest change, always among those that are watched.
    private Place NextChange(IEnumerable<Coin> coins)
    {
        var youngest = coins.Where(coin => coin.Branch == Place.Change).MinBy(coin => (coin.Confirmations, -coin.Index));
        return new Place(Place.Change, (youngest?.Index + 1 ?? 0) % (uint)Settings.Addresses);
    }
}
