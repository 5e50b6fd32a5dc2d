using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Wallets;

/// <summary>Notices that the chain has lost a final block with one of an account's payments, and reopens what was in it.</summary>
internal sealed class FinalityCheck(ChainLink chain, AccountState ledger, TimeProvider time)
{
    private const int PageSize = 100,
        MostNamed = 5;

    private (long Forks, ChainBlock? Block)? _confirmed;

    // Accounts of earlier versions have no final block stored: it is looked for among their payments, once.
    private bool _isSearched;
    private ChainBlock? _found;

    private string RepairCommand => $"'vaultgrid wallet repair {ledger.Account.Name}'";

    /// <summary>Checks unless the head has only grown since the last check.</summary>
    public async Task<Refusal?> CheckAsync(ChainHead head)
    {
        var block = ledger.Account.FinalBlock;
        if (_confirmed == (head.Forks, block))
            return null;
        var refusal = await CheckAsync();

        // A head from before that block would not show its loss as a fork.
        if (refusal is null && !(head.Block.Number < block?.Number))
            _confirmed = (head.Forks, block);
        return refusal;
    }

    /// <summary>Checks with one question. Answers why the chain can't be taken for the one that the account knows, if it can't.</summary>
    public async Task<Refusal?> CheckAsync()
    {
        if ((ledger.Account.FinalBlock ?? await SearchAsync()) is not { } block)
            return null;
        if (!(await PresenceOfAsync(block)).Is(out var presence, out var refusal))
            return refusal;
        return presence switch
        {
            Presence.Replaced => await ReopenAsync(orUnreached: false),
            Presence.Unreached => new Refusal(
                RefusalCode.ChainUnavailable,
                $"the nodes have no block {block.Number}, which was final; if they don't lag, run {RepairCommand}"
            ),
            _ => null,
        };
    }

    /// <summary>Reopens the payments whose final blocks were replaced, and if asked also those that are beyond the chain's end.</summary>
    public async Task<Refusal?> ReopenAsync(bool orUnreached)
    {
        var (examined, lost, seen) = (ledger.Account.FinalBlock, new List<Payment>(), new Dictionary<ChainBlock, Presence>());
        ChainBlock? kept = null;
        var keptNonces = 0UL;
        var below = long.MaxValue;
        while (kept is null && await ledger.ListAsync(below, PageSize) is [.., var oldest] page)
        {
            if (await CompareAsync(page) is { } uncompared)
                return uncompared;
            below = oldest.Number;
        }

        // Blocks below one that is kept are kept. Of the older payments, only those that were mined late are in doubt.
        var late = kept is null || ledger.Account.Payments <= PageSize ? [] : await ledger.ListEndedFromAsync(kept.Number);
        if (await CompareAsync(late.Where(payment => payment.Number < below)) is { } unasked)
            return unasked;

        if (lost.Count == 0)
            return null;
        if (!await ledger.ReopenAsync(lost, examined, kept, keptNonces, AlarmOf(lost)))
            return new Refusal(RefusalCode.GridUnavailable, "the account has changed while it was compared with the chain; try again");
        _found = null;
        return null;

        async Task<Refusal?> CompareAsync(IEnumerable<Payment> payments)
        {
            foreach (var payment in payments.Where(IsBooked))
            {
                var block = payment.Receipt!.Block();
                if (!seen.TryGetValue(block, out var presence))
                {
                    if (!(await PresenceOfAsync(block)).Is(out presence, out var refusal))
                        return refusal;
                    seen[block] = presence;
                }

                if (presence == Presence.Replaced || (orUnreached && presence == Presence.Unreached))
                {
                    lost.Add(payment);
                    continue;
                }

                if (!(kept?.Number >= block.Number))
                    kept = block;
                keptNonces = Math.Max(keptNonces, payment.Nonce + 1 ?? 0);
            }

            return null;
        }
    }

    private static bool IsBooked(Payment payment) => payment.HasEnded() && payment.Receipt is not null;

    private string AlarmOf(List<Payment> lost)
    {
        var ids = string.Join(", ", lost.Take(MostNamed).Select(payment => payment.Id));
        var more = lost.Count > MostNamed ? $" and {lost.Count - MostNamed} more" : "";
        var oldest = lost.Min(payment => payment.Receipt!.BlockNumber);
        return $"a reorganisation, seen at {UtcTime.Format(time.GetUtcNow())}, undid final block {oldest} "
            + $"and with it {ids}{more}; check these payments, then run {RepairCommand}";
    }

    private async Task<ChainBlock?> SearchAsync()
    {
        if (_isSearched)
            return _found;
        var newest = await ledger.ListAsync(long.MaxValue, WalletLimits.Open);
        (_found, _isSearched) = (newest.Where(IsBooked).Select(payment => payment.Receipt!.Block()).MaxBy(block => block.Number), true);
        return _found;
    }

    private async Task<Outcome<Presence>> PresenceOfAsync(ChainBlock block)
    {
        if ((await chain.BlockHashAsync(block.Number)).Is(out var hash, out var refusal))
            return hash == block.Hash ? Presence.Kept : Presence.Replaced;
        if (refusal.Code.IsRetriable())
            return refusal;

        // Nodes that have pruned an old block have not lost it.
        return (await chain.HeightAsync()).Then<Presence>(height => height < block.Number ? Presence.Unreached : Presence.Kept);
    }

    private enum Presence
    {
        Kept,
        Replaced,
        Unreached,
    }
}
