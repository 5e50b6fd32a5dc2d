using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// A transaction must fit into the balance at the watcher's block, less what is held, what nobody has judged, and all that is signed and
/// not in that block. Its reservation is stored under the record's version before it is signed, so two activations can't both spend.
/// </summary>
internal sealed class OutflowGrain([Kept("outflow")] Kept<OutflowState> kept, IDepositStore store, WalletChains chains)
    : Grain,
        IOutflowGrain
{
    // Shared by the signatures of one step of the watcher.
    private AddressAtBlock? _address;

    public async Task<Answer<Nothing>> ReserveAsync(Outflow outflow, CancellationToken cancellationToken)
    {
        var admitted = kept.State.Excuses(outflow) ? kept.State : await AdmitAsync(outflow, cancellationToken);

        // A refusal may come of a node's one wrong answer, or of a deposit that was recorded between two readings.
        if (admitted.Refusal is not null)
        {
            _address = null;
            admitted = await AdmitAsync(outflow, cancellationToken);
        }

        if (!admitted.Is(out var state, out var refusal))
            return refusal;
        await kept.WriteAsync(_ => state.Counting(outflow, 1), cancellationToken);
        return Nothing.Value;
    }

    public Task ReleaseAsync(Outflow outflow, CancellationToken cancellationToken) =>
        kept.WriteAsync(state => state.Counting(outflow, -1), cancellationToken);

    private static async Task<Outcome<OutflowState>> FitAsync(
        OutflowState state,
        Outflow outflow,
        AssetSum takes,
        AddressAtBlock address,
        ulong mined,
        CancellationToken cancellationToken
    )
    {
        var contract = takes.Contract;
        if (!(await address.BalanceAsync(contract, cancellationToken)).Is(out var balance, out var refusal))
        {
            if (refusal.Code != RefusalCode.ChainReverted)
                return Spending.Unread(address.Block);
            return outflow.IsWaived ? state : Spending.Unjudged($"{contract} tells no balance");
        }

        var returned = outflow.Returns is { } deposit && deposit.Asset.Contract == contract ? deposit.Amount : UInt256.Zero;
        var needed = takes.Amount.Plus(state.Beside(outflow, contract, mined));
        var held = await HeldAsync();
        if (balance.Minus(held) < needed)
            return await LackAsync(Held(outflow.From));

        // A restored database has forgotten signatures. What those take is known once the watcher has read their blocks.
        var unknown = state.FirstUnknown(mined);
        if (!held.IsZero && unknown < outflow.Nonce && await address.MayBeSentAsync(unknown, cancellationToken))
            return Spending.NotYet(
                $"an earlier transaction, with nonce {unknown}, is in no block that the watcher has read: wait, or speed it up",
                unknown
            );

        var measured = address.MayLackDeposits ? [] : state.Unjudged;
        if (outflow.IsWaived || measured.Any(one => one.Contract == contract && balance.Minus(held).Minus(one.Amount) >= needed))
            return state;

        // What is held is read again, since a rescan may just have explained the balance by a new deposit.
        var unjudged = await address.UnjudgedAsync(contract, balance, cancellationToken);
        if (balance.Minus(await HeldAsync()).Minus(unjudged) >= needed)
            return state.Measured(new AssetSum(contract, unjudged));
        return await LackAsync(
            Spending.Unjudged($"no watcher has seen these funds come to {outflow.From.Address}: rescan '{outflow.From.Account}'")
        );

        async Task<UInt256> HeldAsync() => (await address.HeldAsync(contract, cancellationToken)).Minus(returned);

        async Task<Refusal> LackAsync(Refusal lack) =>
            address.IsRescanned || await address.HasMovedAsync(contract, balance, cancellationToken)
                ? Spending.Unread(address.Block)
                : lack;
    }

    // Without amounts: no enclave has checked the caller yet.
    private static Refusal Held(WatchedAddress from) =>
        new(
            RefusalCode.ScreeningHeld,
            $"with its fee, and with what is signed for other nonces, this takes more than is cleared or released at {from.Address}"
        );

    private async Task<Outcome<OutflowState>> AdmitAsync(Outflow outflow, CancellationToken cancellationToken)
    {
        if (!chains.Find(outflow.From.Chain).Is(out var chain, out var refusal))
            return refusal;
        var watch = (await store.FindWatchAsync(chain.Id, cancellationToken)).StillStored();
        if (_address?.Watch.Version != watch.Version)
            _address = new AddressAtBlock(((EvmLink)chain).Client, store, outflow.From, watch);
        var address = _address!;
        if (!(await address.MinedAsync(cancellationToken)).Is(out var mined, out _))
            return Spending.Unread(address.Block);

        var state = kept.State.After(mined, address.Block, watch.Final);
        foreach (var takes in outflow.Takes)
        {
            if (!(await FitAsync(state, outflow, takes, address, mined, cancellationToken)).Is(out state, out refusal))
                return refusal;
        }

        // The balances were asked by number, and another fork has other deposits.
        return await address.IsOnChainAsync(cancellationToken) ? state : Spending.Unread(address.Block);
    }
}
