using VaultGrid.Chain.Bitcoin;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <content>The coins that screening keeps from coin selection.</content>
internal sealed partial class UtxoAccount
{
    private async Task<bool> IsOfReturnAsync(PaymentVersion signed, CancellationToken cancellationToken) =>
        state.Open.FirstOrDefault(payment => payment.LastSigned()?.Hash == signed.Hash) is { } payment
        && await ReturnedCoinAsync(payment, cancellationToken) is not null;

    // Null also for a return that other coins pay, which is followed and replaced like any payment.
    private async Task<Movement?> ReturnedCoinAsync(Payment payment, CancellationToken cancellationToken) =>
        await screened.ReturnedByAsync(payment.Id, cancellationToken) is { } deposit
        && (!payment.CanBeSent() || ChangeChains.InputsOf(payment).Any(input => input.ToString() == deposit.Coin))
            ? deposit
            : null;

    // The node's wallet has no deposit addresses, and a return has no change: only the watcher sees it in a final block.
    private async Task<Sighting?> FindReturnAsync(Payment payment, UtxoLook look, CancellationToken cancellationToken)
    {
        if (payment.LastSigned() is null || await ReturnedCoinAsync(payment, cancellationToken) is not { } deposit)
            return null;
        return await screened.FindReturnAsync(payment, deposit, cancellationToken)
            ?? (
                await look.FindAsync(payment) is var asked and not Sighting.Spent
                    ? asked
                    : new Sighting.Unanswered(
                        new(RefusalCode.GridUnavailable, "its coin is spent; waits until the watcher has read that block")
                    )
            );
    }

    // A transfer of deposits brings its own coins.
    private async Task<Outcome<(IReadOnlyList<Coin> Coins, HashSet<Outpoint> Barred)>> OfferedAsync(
        Transfer transfer,
        FeeRate minimum,
        CancellationToken cancellationToken
    )
    {
        if (!transfer.Coins.IsEmpty)
            return ([], []);
        if (!(await UnspentAsync(cancellationToken)).Is(out var found, out var refusal))
            return refusal;
        if (!(await HeldAsync(found.Coins, transfer.Returns, cancellationToken)).Is(out var barred, out refusal))
            return refusal;
        barred.UnionWith(found.Contested.Concat(PricedOutChange(found, minimum)));
        return (found.Coins, barred);
    }

    // A frozen deposit whose coin is spent keeps its amount of the other coins. Sweeps and returns spend none of those.
    private Refusal? LackBesideFrozen(Transfer transfer, SpendingTerms terms, IEnumerable<Coin> coins, UInt256 fee)
    {
        var frozen = screened.Held.Mingled.Minus(transfer.Owed);
        if (frozen.IsZero || !transfer.Coins.IsEmpty || transfer.Returns is not null)
            return null;
        var free = coins.Where(coin => terms.Reserved?.Contains(coin.Outpoint) is not true).Select(coin => (UInt256)coin.Amount).Total();
        var taken = transfer.Others.Append(transfer).Select(one => one.Amount ?? free).Total().Plus(fee);
        return taken <= free.Minus(frozen)
            ? null
            : new Refusal(RefusalCode.ChainFunds, $"the account must keep {transfer.Asset.Words(frozen)} of frozen deposits: pay less");
    }

    // A return spends its deposit and nothing else. A coin whose block the watcher has not read may be a deposit, unless it is change.
    private async Task<Outcome<HashSet<Outpoint>>> HeldAsync(
        IReadOnlyList<Coin> coins,
        Movement? returned,
        CancellationToken cancellationToken
    )
    {
        var held = screened.Held;
        if (returned is not null)
            return Where(coin => coin.Outpoint.ToString() != returned.Coin);
        var deposits = await screened.CoinsAsync(cancellationToken);
        if (held.ReadThrough is not { } read)
            return Where(coin => deposits.Contains(coin.Outpoint.ToString()));
        if (!(await chain.HeightAsync(cancellationToken)).Is(out var height, out var refusal))
            return refusal;

        var own = state.UnderWay.SelectMany(payment => payment.Versions).Select(version => version.Hash).ToHashSet();
        return Where(coin =>
            deposits.Contains(coin.Outpoint.ToString())
            || (read + coin.Confirmations <= height && !own.Contains(coin.Outpoint.Transaction.ToString()))
            || AwaitsRescan(height + 1 - coin.Confirmations)
        );

        bool AwaitsRescan(ulong block) => held.Rescan is { } rescan && block >= rescan.Next && block < rescan.FirstBlock;

        HashSet<Outpoint> Where(Func<Coin, bool> isHeld) => [.. coins.Where(isHeld).Select(coin => coin.Outpoint)];
    }
}
