using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Lets a transaction through if each of its coins is clean. A coin is spent once, so nothing has to be reserved.</summary>
internal sealed class BitcoinGate(ChainLink chain, GateBooks books) : IChainGate
{
    // Signatures don't tell Bitcoin's networks apart, so the coins say which one is meant.
    public async Task<Outcome<Passage>?> CheckAsync(string named, Spending spending, CancellationToken cancellationToken)
    {
        if (spending.Request.Algorithm != SigningAlgorithm.BitcoinTransaction)
            return null;
        var inputs = spending.Reading.Spends;
        var coins = await books.Deposits.FindCoinsAsync(chain.Id, inputs, cancellationToken);
        var sent = await books.Deposits.FindSentAsync(chain.Id, inputs.Select(TransactionOf).Distinct(), cancellationToken);
        var own = await books.OwnAsync(
            spending,
            [.. coins.Select(coin => coin.Account), .. sent.Select(one => one.Account)],
            cancellationToken
        );
        if (await books.CatchUpAsync(own.Keys, cancellationToken) is { } behind)
            return behind;

        // Again, with the freezes that have just come back.
        coins = await books.Deposits.FindCoinsAsync(chain.Id, inputs, cancellationToken);
        if (coins.Any(IsUncleared))
        {
            if (await CancelsFrozenAsync([.. coins.Where(IsUncleared)], spending, cancellationToken))
                return Passage.Free;
            var returned = await books.ReturnedAsync(spending, cancellationToken);
            return Passage.Unless(coins.Where(coin => IsUncleared(coin) && coin.Coin != returned?.Coin).Select(Held).FirstOrDefault());
        }

        if (own.Count == 0)
            return null;

        // The change of what the wallet has sent is clean before the watcher sees it.
        var change = sent.Where(one => own.ContainsKey(one.Account)).Select(one => one.Hash).ToHashSet();
        var unseen = inputs.Except(coins.Where(coin => own.ContainsKey(coin.Account)).Select(coin => coin.Coin!)).ToList();
        var unknown = unseen.FirstOrDefault(input => !change.Contains(TransactionOf(input)));
        var refusal = unknown is null ? null : spending.Doubt($"no watcher has seen the coin {unknown} come: wait, or rescan its block");
        foreach (var account in own.Values)
        {
            var held = await books.Deposits.HeldAtAddressAsync(chain.Id, account.Address, cancellationToken);
            refusal ??= await CheckMingledAsync(account, held.Mingled, spending, cancellationToken);
            if (unseen.Count > 0 && held.Sums.Any(sum => sum.Kind == HoldKind.Frozen))
                refusal ??= await CheckChangeAsync(account, spending, cancellationToken);
        }

        return Passage.Unless(refusal);
    }

    private static string TransactionOf(string coin) => coin.Split(':')[0];

    private static bool IsUncleared(Movement coin) => coin.Screening?.Holds() is true || coin.AwaitsHold();

    private static Refusal Held(Movement coin) =>
        new(RefusalCode.ScreeningHeld, $"the coin {coin.Coin} is the held deposit {coin.Id}: have it released, or cancel and pay anew");

    private static bool Asks(Payment payment, Spending spending) =>
        payment.Pending() is { } pending && PublicBytes.Equal(pending.Transaction.Span, spending.Report.Document.Span);

    // The coins return to the account, and the freeze follows them.
    private async Task<bool> CancelsFrozenAsync(List<Movement> held, Spending spending, CancellationToken cancellationToken)
    {
        if (held.Exists(coin => coin.Screening?.IsFrozen() is not true))
            return false;
        var underWay = await books.Accounts.ListUnderWayAsync(held[0].Account, cancellationToken);
        return underWay.Any(payment => Asks(payment, spending) && payment.Pending()!.Cancels);
    }

    // A coin that was frozen after it was sent counts as mingled only from its block on.
    private async Task<Refusal?> CheckChangeAsync(WalletAccount account, Spending spending, CancellationToken cancellationToken)
    {
        var underWay = await books.Accounts.ListUnderWayAsync(account.Name, cancellationToken);
        if (underWay.Any(payment => Asks(payment, spending) && payment.Pending()!.Cancels))
            return null;
        var sent =
            from version in underWay.SelectMany(payment => payment.Versions)
            where version.Hash is not null
            from input in UtxoAccount.PsbtOf(version).Transaction.Inputs
            select input.Spends.ToString();
        var coins = await books.Deposits.FindCoinsAsync(chain.Id, sent.Distinct(), cancellationToken);
        return coins.FirstOrDefault(coin => coin.SpentIn is null && coin.Screening?.IsFrozen() is true) is { } frozen
            ? Spending.NotYet($"this change may be of the frozen deposit {frozen.Id}: ask again once it is in a block")
            : null;
    }

    // A deposit that was frozen after its coin was spent is owed by all coins. Only the wallet's payments can be added up against that.
    private async Task<Refusal?> CheckMingledAsync(
        WalletAccount account,
        UInt256 frozen,
        Spending spending,
        CancellationToken cancellationToken
    )
    {
        if (frozen.IsZero)
            return null;
        var refusal = new Refusal(
            RefusalCode.ScreeningHeld,
            $"'{account.Name}' must keep the amount of a frozen deposit: only the wallet pays from it, and only the rest"
        );
        var underWay = await books.Accounts.ListUnderWayAsync(account.Name, cancellationToken);
        if (underWay.FirstOrDefault(payment => Asks(payment, spending)) is not { } asked)
            return refusal;
        if (asked.Sweep is not null || asked.Pending()!.Cancels)
            return null;

        var tip = (await books.Deposits.FindWatchAsync(chain.Id, cancellationToken)).StillStored().Tip.Number;
        var clean =
            from coin in await books.Deposits.ListMovementsAsync(account.Name, 0, tip, cancellationToken)
            where coin.IsIncoming() && coin.IsOnChain() && coin.Reference is null && !(coin.SpentIn <= tip) && !IsUncleared(coin)
            select coin.Amount;
        var leaving =
            from payment in underWay
            where payment.Sweep is null && !(payment.Receipt?.BlockNumber <= tip)
            select payment.Amount.Plus(payment.Versions.Max(version => version.MaxFee));
        var returned = await books.ReturnedAsync(spending, cancellationToken);
        return clean.Total().Plus(returned?.Amount ?? 0).Minus(leaving.Total()) >= frozen ? null : refusal;
    }
}
