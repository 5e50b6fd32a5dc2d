using System.Text;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Finds what a block moves on watched addresses. The block's addresses are looked up in the store after the block was read, so the work
/// doesn't grow with their number, and an address that a customer can know is never missed.
/// </summary>
internal sealed class MovementFinder(
    ChainLink chain,
    IDepositStore store,
    IWalletStore accounts,
    AccountTokens tokens,
    ForgottenTransfers? forgotten
)
{
    /// <summary>The id of the movement that takes the place of one which was lost after it was final.</summary>
    public static string IdAfter(string lost) => IdOf($"after {lost}");

    /// <summary>The id of the movement in which an input spends a coin.</summary>
    public static string IdOfSpend(Movement coin, string transaction, long input) =>
        IdOf(coin.Account, transaction, $"input {input}", coin.Address, coin.Asset, coin.Amount);

    /// <summary>The movements in the block's order, spent coins last. None has a state yet.</summary>
    public async Task<Outcome<List<Movement>>> FindAsync(BlockActivity block, BlockVisit visit, CancellationToken cancellationToken)
    {
        var watchers = (await WatchersAsync(PartiesOf(block), block.Number, visit, cancellationToken)).ToLookup(address =>
            (string?)address.Address
        );

        var (found, assets) = (new List<Movement>(), new Dictionary<string, ChainAssets>());
        var senders = new BlockSenders(block);
        foreach (var transfer in block.Transfers.Where(one => watchers.Contains(one.From) || watchers.Contains(one.To)))
        {
            foreach (var address in watchers[transfer.From].Concat(watchers[transfer.To]))
            {
                if (!(await AssetsAsync(address.Account, transfer.Contract, assets, cancellationToken)).Is(out var known, out var refusal))
                    return refusal;
                if (known.UnitOf(transfer.Contract) is not { } asset)
                    continue;
                var movement = MovementOf(block, transfer, address, asset);
                found.Add(movement.IsIncoming() ? movement with { Senders = senders.Of(transfer) } : movement);
            }
        }

        found.AddRange(await SpendsAsync(block, found, cancellationToken));
        var deposits = found.FindAll(movement => movement.Kind == MovementKind.Deposit);
        if (forgotten is not null && deposits.Count > 0 && await forgotten.RuleOutAsync(deposits, cancellationToken) is { } unsure)
            return unsure;
        return await ClassifyAsync(found, cancellationToken);
    }

    /// <summary>Whoever watches one of these addresses in a block.</summary>
    public async Task<IEnumerable<WatchedAddress>> WatchersAsync(
        IEnumerable<string> addresses,
        ulong block,
        BlockVisit visit,
        CancellationToken cancellationToken
    ) =>
        (await store.FindAddressesAsync(addresses, cancellationToken)).Where(address =>
            address.Chain == chain.Id && visit.Counts(address, block)
        );

    private static IEnumerable<string> PartiesOf(BlockActivity block)
    {
        foreach (var transfer in block.Transfers)
        {
            if (transfer.From is { } sender)
                yield return sender;
            if (transfer.To is { } recipient)
                yield return recipient;
        }
    }

    private static string IdOf(string identity) =>
        Convert.ToHexStringLower(Hash256.Sha256(Encoding.UTF8.GetBytes(identity)).AsSpan()[..16]);

    private static string IdOf(string account, string? transaction, string position, string address, AssetUnit asset, UInt256 amount) =>
        IdOf($"{account}\n{transaction}\n{position}\n{address}\n{asset.Contract}\n{amount}");

    public static Movement MovementOf(BlockActivity block, ValueTransfer transfer, WatchedAddress address, AssetUnit asset)
    {
        var isIncoming = transfer.To == address.Address;
        var outgoing = transfer.To is null ? MovementKind.Fee : MovementKind.Outgoing;
        return new Movement
        {
            Id = IdOf(address.Account, transfer.Transaction, transfer.Position, address.Address, asset, transfer.Amount),
            Account = address.Account,
            Chain = address.Chain,
            Kind = isIncoming ? MovementKind.Deposit : outgoing,
            Address = address.Address,
            Reference = address.Reference,
            Path = address.Path,
            Asset = asset,
            Amount = transfer.Amount,
            Party = isIncoming ? transfer.From : transfer.To,
            Transaction = transfer.Transaction,
            Position = transfer.Position,
            Output = transfer.Output,
            Coin = transfer.Output is { } index ? $"{transfer.Transaction}:{index}" : null,
            Block = new(block.Number, block.Hash),
            BlockTime = block.Time,
            Due = block.Number + transfer.Maturity,
        };
    }

    private static Movement SpendOf(BlockActivity block, CoinSpend spend, Movement coin) =>
        new()
        {
            Id = IdOfSpend(coin, spend.Transaction, spend.Input),
            Account = coin.Account,
            Chain = coin.Chain,
            Kind = MovementKind.Outgoing,
            Address = coin.Address,
            Reference = coin.Reference,
            Path = coin.Path,
            Asset = coin.Asset,
            Amount = coin.Amount,
            Transaction = spend.Transaction,
            Position = $"input {spend.Input}",
            Coin = spend.Coin,
            Block = new(block.Number, block.Hash),
            BlockTime = block.Time,
            Due = block.Number,
        };

    // The coin needs no look at the key.
    private async Task<Outcome<ChainAssets>> AssetsAsync(
        string account,
        string? contract,
        Dictionary<string, ChainAssets> read,
        CancellationToken cancellationToken
    )
    {
        if (contract is null)
            return new ChainAssets(chain.Family, [chain.Coin]);
        if (read.TryGetValue(account, out var assets))
            return assets;
        return (await tokens.OfAsync(account, cancellationToken)).Then<ChainAssets>(known => read[account] = known);
    }

    // A coin may be made and spent in one block.
    private async Task<List<Movement>> SpendsAsync(BlockActivity block, List<Movement> made, CancellationToken cancellationToken)
    {
        var stored = await store.FindCoinsAsync(chain.Id, block.Spends.Select(spend => spend.Coin), cancellationToken);
        var coins = made.Concat(stored).DistinctBy(coin => (coin.Account, coin.Coin)).ToLookup(coin => coin.Coin);
        return [.. block.Spends.SelectMany(spend => coins[spend.Coin].Select(coin => SpendOf(block, spend, coin)))];
    }

    // What an account pays to a customer's address is that customer's deposit, unless it is gas for a sweep.
    private async Task<List<Movement>> ClassifyAsync(List<Movement> found, CancellationToken cancellationToken)
    {
        var hashes = found.Where(movement => movement.IsIncoming()).Select(movement => movement.Transaction).OfType<string>();
        var sent = (await store.FindSentAsync(chain.Id, hashes, cancellationToken)).ToDictionary(one => one.Hash);
        var left = found
            .Where(movement => movement.Kind == MovementKind.Outgoing)
            .Select(movement => (movement.Account, movement.Transaction, Position: movement.Coin is null ? movement.Position : null))
            .ToHashSet();
        var classified = new List<Movement>();
        foreach (var movement in found)
            classified.Add(await IsInternalAsync(movement) ? movement with { Kind = MovementKind.Internal } : movement);
        return classified;

        async ValueTask<bool> IsInternalAsync(Movement movement)
        {
            if (movement is not { Kind: MovementKind.Deposit, Transaction: { } hash })
                return false;
            var own = sent.GetValueOrDefault(hash);
            var isFromItself = movement.Coin is null
                ? left.Contains((movement.Account, hash, movement.Position))
                : left.Contains((movement.Account, hash, null)) || own?.Account == movement.Account;
            return (isFromItself && movement.Reference is null)
                || (own is { IsInternal: true } && await StaysWithinKeyAsync(movement, own.Account, cancellationToken));
        }
    }

    // A sweep may pay any address, and a contract that it calls may pay further ones: for another key, those are deposits.
    // Every watcher of the address is asked, because a key that was moved has its address under two hashes.
    private async Task<bool> StaysWithinKeyAsync(Movement movement, string sender, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(sender, cancellationToken) is not { Key: { } key } payer)
            return false;
        if (movement.Coin is null && movement.Party != payer.Address)
            return false;
        foreach (var watcher in await store.FindAddressesAsync([movement.Address], cancellationToken))
        {
            if ((await accounts.FindAccountAsync(watcher.Account, cancellationToken))?.Key == key)
                return true;
        }

        return false;
    }
}
