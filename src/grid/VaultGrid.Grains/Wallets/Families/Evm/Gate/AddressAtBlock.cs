using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>An address as of the last block that its watcher has read. What came later may be a deposit, and doesn't count.</summary>
internal sealed class AddressAtBlock(EvmChain chain, IDepositStore store, WatchedAddress address, ChainWatchState watch)
{
    private readonly EthereumAddress _address = EthereumAddress.Parse(address.Address).Value;
    private readonly Dictionary<string, UInt256> _balances = [];
    private List<Movement>? _unsettled;
    private ulong? _mined;

    public ChainWatchState Watch => watch;

    public ulong Block { get; } = watch.ReadThrough();

    public bool IsRescanned => watch.RescanOf(address.Account) is not null;

    /// <summary>True where funds may be coming without a hold: the watcher fails to read parts of blocks, or withholds a token.</summary>
    public bool MayLackDeposits =>
        watch.Unread.Exists(blocks => blocks.From <= Block) || watch.Holds?.Exists(hold => hold.Account == address.Account) is true;

    public async Task<Outcome<ulong>> MinedAsync(CancellationToken cancellationToken) =>
        _mined is { } known
            ? known
            : (await chain.NonceAsync(_address, BlockTag.At(Block), cancellationToken)).Then<ulong>(count => (_mined = count).Value);

    public async Task<Outcome<UInt256>> BalanceAsync(string? contract, CancellationToken cancellationToken) =>
        _balances.TryGetValue(contract ?? "", out var known)
            ? known
            : (await ReadAsync(contract, BlockTag.At(Block), cancellationToken)).Then<UInt256>(read => _balances[contract ?? ""] = read);

    /// <summary>The deposits that are held, or will be.</summary>
    public async Task<UInt256> HeldAsync(string? contract, CancellationToken cancellationToken)
    {
        _unsettled ??= await MovementsAsync(watch.Final + 1, cancellationToken);
        var coming = _unsettled.Where(one => one.Asset.Contract == contract && one.AwaitsHold()).Select(one => one.Amount).Total();
        return (await store.HeldAtAddressAsync(address.Chain, address.Address, cancellationToken)).HeldAmountOf(contract).Plus(coming);
    }

    /// <summary>The part of a balance that no recorded movement explains. It reads the address's whole history.</summary>
    public async Task<UInt256> UnjudgedAsync(string? contract, UInt256 balance, CancellationToken cancellationToken)
    {
        var most = (contract is null ? address.OpeningCoin : null) ?? UInt256.MaxValue;
        if (most.IsZero)
            return most;

        // Halfway, a rescan has found deposits, and not yet what has spent them.
        var explained = (await MovementsAsync(IsRescanned ? address.FirstBlock : 0, cancellationToken))
            .Where(one => one.Asset.Contract == contract && one.IsHeld is null)
            .OrderBy(one => (one.Block.Number, !one.IsIncoming()))
            .Aggregate(UInt256.Zero, (sum, one) => one.IsIncoming() ? sum.Plus(one.Amount) : sum.Minus(one.Amount));
        var rest = balance.Minus(explained);
        return rest < most ? rest : most;
    }

    /// <summary>True where the nodes still have the watcher's newest block.</summary>
    public async Task<bool> IsOnChainAsync(CancellationToken cancellationToken) =>
        (await chain.BlockHashAsync(watch.Tip.Number, cancellationToken)).Is(out var hash, out _) && hash.ToString() == watch.Tip.Hash;

    /// <summary>True where the nodes' newest block has another balance.</summary>
    public async Task<bool> HasMovedAsync(string? contract, UInt256 balance, CancellationToken cancellationToken) =>
        (await ReadAsync(contract, BlockTag.Latest, cancellationToken)).Is(out var newest, out _) && newest != balance;

    /// <summary>False only where the nodes know no transaction with this nonce.</summary>
    public async Task<bool> MayBeSentAsync(ulong nonce, CancellationToken cancellationToken) =>
        !(await chain.NonceAsync(_address, BlockTag.Pending, cancellationToken)).Is(out var next, out _) || next > nonce;

    private Task<Outcome<UInt256>> ReadAsync(string? contract, BlockTag block, CancellationToken cancellationToken) =>
        chain.BalanceAsync(_address, contract is null ? null : Asset.Of(contract, 0, contract), block, cancellationToken);

    private async Task<List<Movement>> MovementsAsync(ulong from, CancellationToken cancellationToken)
    {
        var all = await store.ListMovementsAtAsync([address.Address], new(from, Block), cancellationToken);
        return [.. all.Where(one => one.Account == address.Account && one.IsOnChain())];
    }
}
