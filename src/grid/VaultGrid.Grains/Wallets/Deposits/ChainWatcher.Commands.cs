using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

// What callers ask of a watcher.
internal sealed partial class ChainWatcher
{
    /// <summary>Watches an account, unless it is watched, and begins a rescan if a height is given.</summary>
    public async Task<Refusal?> WatchAsync(WalletAccount account, ulong? rescanFrom, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(cancellationToken) && await StartAsync() is { } unstarted)
            return unstarted;
        if (rescanFrom > _state.Tip.Number && (await chain.HeightAsync()).Is(out var height, out _) && rescanFrom > height)
            return new Refusal(RefusalCode.InputMalformed, $"a rescan can't begin at block {rescanFrom}: the chain ends at {height}");

        var watchers = await store.FindAddressesAsync([account.Address], cancellationToken);
        var own = watchers.FirstOrDefault(address => address.Account == account.Name);
        if (own is null && account.Key is not null && watchers.Any(other => other.Chain == chain.Id && other.Reference is not null))
            return new Refusal(RefusalCode.WalletConflict, $"{account.Address} is a deposit address of another account, which watches it");

        var firstBlock = own?.FirstBlock ?? _state.Tip.Number + 1;
        if (own is null && await MisdeclaredAsync(account, cancellationToken) is { } misdeclared)
            return misdeclared;
        if (own is null && await AddAsync(account, firstBlock, await OpeningCoinAsync(account, cancellationToken)) is { } unadded)
            return unadded;
        if (rescanFrom is not { } from)
            return null;

        var owed = FirstOwedBlock(account);
        return await BeginRescanAsync(new Rescan(account.Name, firstBlock, Math.Min(from, owed ?? from)) { OwedFrom = owed });
    }

    /// <summary>Undoes the blocks that the nodes no longer have, final ones too, and ends the alarm.</summary>
    public async Task<Refusal?> ResumeAsync(CancellationToken cancellationToken)
    {
        if (!await LoadAsync(cancellationToken) || _state.Alarm is not { } alarm)
            return null;
        if (!(await chain.HeightAsync()).Is(out var head, out var refusal))
            return refusal;
        var top = Math.Min(head, _state.Tip.Number);
        if (!(await FindForkAsync(top, cancellationToken)).Is(out var fork, out refusal))
            return refusal;

        return await ChangeAsync(visit: null, async change =>
        {
            // Where the nodes are back on the blocks that were read, nothing is undone.
            if (fork.Number != top)
                await UndoAsync(change, fork, head, cancellationToken);
            change.State = change.State with { Alarm = null };
            change.Clear(DeepReorganisation, alarm);
            return true;
        });
    }

    /// <summary>Stops trying the overdue blocks up to a height, as far as they are final.</summary>
    public async Task<Refusal?> GiveUpAsync(ulong through, CancellationToken cancellationToken) =>
        await LoadAsync(cancellationToken)
            ? await ChangeAsync(change =>
                change.List(_state.Unread.Without(new(0, Math.Min(through, _state.Final)), entry => entry.IsOverdue))
            )
            : null;

    // At a final block, so that no ordinary reorganisation reaches below the first that is kept. Stored with the first account.
    private async Task<Refusal?> StartAsync()
    {
        if (chain.Unprofiled is { } unprofiled)
            return new Refusal(RefusalCode.InputUnsupported, unprofiled);
        if (!(await chain.Watch.AskFinalHeightAsync()).Is(out var final, out var refusal))
            return refusal;
        if (!(await chain.BlockHashAsync(final)).Is(out var hash, out refusal))
            return refusal;
        _state = new ChainWatchState
        {
            Chain = chain.Id,
            Tip = new(final, hash),
            Final = final,
        };
        return null;
    }

    // Told at once, before any customer has an address. What can't be read now is left to the check of each deposit.
    private async Task<Refusal?> MisdeclaredAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        if (!(await tokens.OfAsync(account.Name, cancellationToken)).Is(out var known, out _))
            return null;
        var doubts = await Task.WhenAll(
            from asset in known.All
            where asset.ContractAddress is { } contract && TokenBook.BuiltIn.Find(chain.Id, contract) is null
            select chain.CheckDecimalsAsync(asset.Unit(), cancellationToken)
        );
        return doubts.FirstOrDefault(doubt => doubt?.Code == RefusalCode.ChainMismatch) is { } mismatch
            ? mismatch with
            {
                Detail = $"{mismatch.Detail}; {DecimalsCheck.Remedy}",
            }
            : null;
    }

    private async Task<UInt256?> OpeningCoinAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        if (tokens.KeyOf(account.Name)?.Policy.Rules?.DepositScreener is null || chain.BalanceHistory is not { } history)
            return null;
        var read = await history.BalancesAsync([account.Address], _state.Tip, cancellationToken);
        return read.Is(out var balances, out _) ? balances[0] : default(UInt256?);
    }

    private Task<Refusal?> AddAsync(WalletAccount account, ulong firstBlock, UInt256? openingCoin)
    {
        var addresses = chain
            .OwnAddresses(account)
            .Select(own => new WatchedAddress(account.Name, chain.Id, own.Address, null, own.Path, firstBlock)
            {
                NeedsProof = account.Key is null ? true : null,
                OpeningCoin = openingCoin,
            });
        return ChangeAsync(change => change.Addresses = [.. addresses]);
    }

    // No person has ordered the rescan after a restore, so nobody would know that a later one had cut it short.
    private ulong? FirstOwedBlock(WalletAccount account)
    {
        var unread = _state.RescanOf(account.Name) is { OwedFrom: { } owed } running ? Math.Max(owed, running.Next) : default(ulong?);
        return new[] { unread, account.Ledger?.RescanFrom }.Min();
    }

    // An account's new rescan takes the place of its last, so one that began too early can be cut short. It ends at today's tip, except
    // where a coin that it finds may be spent in any later block.
    private Task<Refusal?> BeginRescanAsync(Rescan rescan) =>
        ChangeAsync(change =>
        {
            // The account may have gained addresses that the running rescan has not looked for.
            if (_state.RescanOf(rescan.Account) is not null)
                _epoch++;
            var others = _state.Rescans.RemoveAll(other => other.Account == rescan.Account);
            change.State = change.State with
            {
                Rescans = others.Add(rescan with { Through = chain.IsReadInOrder ? null : _state.Tip.Number }),
            };
        });
}
