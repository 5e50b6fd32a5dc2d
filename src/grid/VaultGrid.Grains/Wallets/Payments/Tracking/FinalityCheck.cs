using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Wallets;

/// <summary>Detects a reorganisation that undoes a final block with an account's payments, and reopens those payments.</summary>
internal sealed class FinalityCheck(ChainLink chain, AccountState state, TimeProvider time)
{
    private const int PageSize = 100,
        MostNamed = 5;

    private (long Forks, ChainBlock? Block)? _confirmed;

    // Accounts from earlier releases don't store their newest finalised block, so it is derived once from their payments' receipts.
    private bool _isSearched;
    private ChainBlock? _found;

    private string RepairCommand => $"'vaultgrid wallet repair {state.Account.Name}'";

    /// <summary>Checks for a reorganisation, unless the chain has only grown since the last check.</summary>
    public async Task<Refusal?> CheckAsync(ChainHead head)
    {
        var block = state.Account.FinalBlock;
        if (_confirmed == (head.Forks, block))
            return null;
        var refusal = await CheckAsync();

        // Don't cache the reorg check while the chain's head is below the account's finalised block: a reorg above the head would go
        // unseen.
        if (refusal is null && !(head.Block.Number < block?.Number))
            _confirmed = (head.Forks, block);
        return refusal;
    }

    /// <summary>Checks that the chain still has the account's newest final block. Returns why that is in doubt, or null.</summary>
    public async Task<Refusal?> CheckAsync()
    {
        if ((state.Account.FinalBlock ?? await FindNewestFinalBlockAsync()) is not { } block)
            return null;
        if (!(await CheckBlockIsCanonicalAsync(block)).Is(out var presence, out var refusal))
            return refusal;
        return presence switch
        {
            Presence.Replaced => await ReopenReorgedPaymentsAsync(orUnreached: false),
            Presence.Unreached => new Refusal(
                RefusalCode.ChainUnavailable,
                $"the nodes have no block {block.Number}, which was final; if they don't lag, run {RepairCommand}"
            ),
            _ => null,
        };
    }

    /// <summary>Reopens the payments whose final blocks were replaced, and if asked also those that are beyond the chain's end.</summary>
    public async Task<Refusal?> ReopenReorgedPaymentsAsync(bool orUnreached)
    {
        var (examined, lost, seen) = (state.Account.FinalBlock, new List<Payment>(), new Dictionary<ChainBlock, Presence>());
        ChainBlock? kept = null;
        var keptNonces = 0UL;
        var below = long.MaxValue;
        while (kept is null && await state.ListAsync(below, PageSize) is [.., var oldest] page)
        {
            if (await CompareAsync(page) is { } uncompared)
                return uncompared;
            below = oldest.Number;
        }

        // A reorg spares all blocks below a surviving one. So older payments are checked only if they were mined in that block or later.
        var late = kept is null || state.Account.Payments <= PageSize ? [] : await state.ListFinishedSinceBlockAsync(kept.Number);
        if (await CompareAsync(late.Where(payment => payment.Number < below)) is { } unasked)
            return unasked;

        if (lost.Count == 0)
            return null;
        var isReopened = await TryStoreReorgedPaymentsAsync(lost, examined, kept, keptNonces, ReorgAlarmText(lost));
        if (!isReopened)
            return new Refusal(RefusalCode.GridUnavailable, "the account has changed while it was compared with the chain; try again");
        _found = null;
        return null;

        async Task<Refusal?> CompareAsync(IEnumerable<Payment> payments)
        {
            foreach (var payment in payments.Where(IsInFinalBlock))
            {
                var block = payment.Receipt!.Block();
                if (!seen.TryGetValue(block, out var presence))
                {
                    if (!(await CheckBlockIsCanonicalAsync(block)).Is(out presence, out var refusal))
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

    /// <summary>Reopens the payments of lost final blocks, and raises the alarm. Returns false if the account changed meanwhile.</summary>
    /// <param name="lost">The payments, as they were stored when they became final.</param>
    /// <param name="examined">The account's final block when the comparison began.</param>
    /// <param name="kept">The newest final block with a payment of the account that the chain still has.</param>
    /// <param name="keptNonces">The nonce after the last surviving payment. Higher nonces may be free again.</param>
    /// <param name="alarm">The alarm's text.</param>
    private Task<bool> TryStoreReorgedPaymentsAsync(
        List<Payment> lost,
        ChainBlock? examined,
        ChainBlock? kept,
        ulong keptNonces,
        string alarm
    ) =>
        state.TransactAsync<bool>(async () =>
        {
            if (state.Account.FinalBlock != examined)
                return (false, null);
            foreach (var payment in lost)
            {
                var stored = await state.FindAsync(payment.Id);
                if (stored is null || !stored.HasEnded() || stored.Receipt != payment.Receipt)
                    return (false, null);
            }

            var nonces = Math.Min(keptNonces, lost.Min(payment => payment.Nonce) ?? 0);
            var account = state.Account with { FinalBlock = kept, FinalNonces = nonces, Alarm = alarm };
            var reopened = lost.ConvertAll(payment => state.TransitionPayment(payment, payment.Reopened(time.GetUtcNow())));
            return (true, new AccountChange(account, reopened));
        });

    private static bool IsInFinalBlock(Payment payment) => payment.HasEnded() && payment.Receipt is not null;

    private string ReorgAlarmText(List<Payment> lost)
    {
        var ids = string.Join(", ", lost.Take(MostNamed).Select(payment => payment.Id));
        var more = lost.Count > MostNamed ? $" and {lost.Count - MostNamed} more" : "";
        var oldest = lost.Min(payment => payment.Receipt!.BlockNumber);
        return $"a reorganisation, seen at {UtcTime.Format(time.GetUtcNow())}, undid final block {oldest} "
            + $"and with it {ids}{more}; check these payments, then run {RepairCommand}";
    }

    private async Task<ChainBlock?> FindNewestFinalBlockAsync()
    {
        if (_isSearched)
            return _found;
        var newest = await state.ListAsync(long.MaxValue, WalletLimits.Open);
        (_found, _isSearched) = (
            newest.Where(IsInFinalBlock).Select(payment => payment.Receipt!.Block()).MaxBy(block => block.Number),
            true
        );
        return _found;
    }

    private async Task<Outcome<Presence>> CheckBlockIsCanonicalAsync(ChainBlock block)
    {
        if ((await chain.BlockHashAsync(block.Number)).Is(out var hash, out var refusal))
            return hash == block.Hash ? Presence.Kept : Presence.Replaced;
        if (refusal.Code.IsRetriable())
            return refusal;

        // A block that the blockchain nodes have merely pruned still counts as canonical, not as reorganised away.
        return (await chain.HeightAsync()).Then<Presence>(height => height < block.Number ? Presence.Unreached : Presence.Kept);
    }

    private enum Presence
    {
        Kept,
        Replaced,
        Unreached,
    }
}
