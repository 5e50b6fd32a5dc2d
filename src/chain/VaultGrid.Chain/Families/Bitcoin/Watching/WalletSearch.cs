namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Has a node search the chain for a wallet's coins, and knows when it has found them all. Bitcoin Core keeps what was imported even
/// if the search fails or the node stops during it, and then reports too low a balance without a word.
/// </summary>
internal sealed class WalletSearch(string wallet, NodeWallets wallets)
{
    public const int FirstVersionThatSearchesPool = 240_000;

    private readonly RpcNode _node = wallets.Node;

    // When the node last said that it was searching.
    private long? _lastSeenSearching;

    // After a search that could not read all blocks: the coins that the wallet must know before it is believed.
    private bool _hasGaps;
    private List<ChainCoin>? _coinsOnChain;

    public string Wallet => wallet;

    public string Path => $"wallet/{wallet}";

    /// <summary>Returns once the wallet knows all of the account's coins.</summary>
    public async Task CompleteAsync(WatchedAccount account)
    {
        if ((await ImportsAsync(account)).IsComplete)
            return;
        await wallets.Searches.RunAsync(async () =>
        {
            // Another process may have done it during the wait.
            var imports = await ImportsAsync(account);
            if (imports.IsComplete)
                return;

            if (!imports.HasAccount || !_hasGaps)
            {
                var hasEnded = imports.HasAccount && await WasSeenToEndAsync();
                (_hasGaps, _coinsOnChain) = (hasEnded ? await IsPrunedAsync() : !await SearchAsync(imports), null);
            }

            if (_hasGaps)
                await CheckGapsAsync(account);
            await SearchPoolAsync();
            await imports.MarkFinishedAsync();
            (_hasGaps, _coinsOnChain, _lastSeenSearching) = (false, null, null);
        });
    }

    /// <summary>The wallet's state, unless it is searching: until that ends, it knows only some of the coins.</summary>
    public async Task<JsonElement> IdleWalletAsync()
    {
        var state = await _node.CallBelowAsync(Path, "getwalletinfo");
        if (state.Member("scanning") is not { ValueKind: JsonValueKind.Object } search)
            return state;

        _lastSeenSearching = wallets.Time.GetTimestamp();
        var progress = search.GetProperty("progress").GetDouble();
        throw new NodeException(
            RefusalCode.ChainUnavailable,
            $"it is searching the chain for the account's coins, {progress:P0} done; ScanFrom shortens that"
        );
    }

    private async Task<WalletImports> ImportsAsync(WatchedAccount account)
    {
        var hasDescriptors = (await IdleWalletAsync()).Member("descriptors")?.GetBoolean() == true;
        var imports = await WalletImports.ReadAsync(_node, Path, account, wallets.Settings, hasDescriptors);

        // Another process may have imported the account between the two questions.
        await IdleWalletAsync();
        return imports;
    }

    // True where the node could read all blocks since ScanFrom.
    private async Task<bool> SearchAsync(WalletImports imports)
    {
        try
        {
            return await imports.ImportAndSearchAsync();
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainUnavailable)
        {
            // A gateway may have cut the long call, while the search goes on.
            await IdleWalletAsync();
            throw;
        }
    }

    // An older node shows a wallet its pool only while loading it. Unseen, a spend that waits there would have its order paid again.
    private async Task SearchPoolAsync()
    {
        if ((await _node.IfOfferedAsync("getnetworkinfo"))?.Member("version")?.GetInt64() >= FirstVersionThatSearchesPool)
            return;

        // A failure from here on mustn't repeat the search of the chain, and unloading would wait for another process's search.
        _lastSeenSearching = wallets.Time.GetTimestamp();
        await IdleWalletAsync();
        try
        {
            await _node.CallLongAsync(path: null, "unloadwallet", wallet);
            await _node.CallLongAsync(path: null, "loadwallet", wallet);
        }
        catch (NodeException failure) when (failure.IsForbidden)
        {
            // An rpcwhitelist for an earlier version keeps working. The node's examination reports what it lacks.
        }
    }

    // A search whose answer was lost, or went to another process, has ended unless the node was restarted since it was seen.
    private async Task<bool> WasSeenToEndAsync()
    {
        if (_lastSeenSearching is not { } seen)
            return false;
        var since = wallets.Time.GetElapsedTime(seen);
        return await _node.IfOfferedAsync("uptime") is not { } seconds || seconds.GetInt64() + 1 >= since.TotalSeconds;
    }

    private async Task<bool> IsPrunedAsync() => (await _node.CallAsync("getblockchaininfo")).Member("pruneheight")?.GetInt64() > 0;

    // Even a pruned node has the set of all unspent outputs. If the wallet knows the account's share of it, no coin is missing.
    private async Task CheckGapsAsync(WatchedAccount account)
    {
        _coinsOnChain ??= await ScanUnspentAsync(account);
        var missing = new List<ChainCoin>();
        foreach (var coin in _coinsOnChain)
        {
            var isKnown = await CoreErrors.IfKnownAsync(_node.CallBelowAsync(Path, "gettransaction", coin.Transaction)) is not null;
            if (!isKnown && (await _node.CallAsync("gettxout", coin.Transaction, coin.Index, false)).OrNull() is not null)
                missing.Add(coin);
        }

        _coinsOnChain = missing;
        if (missing.Count == 0)
            return;
        var amount = BitcoinAmount.ToBitcoin(missing.Aggregate(0UL, (sum, coin) => sum + coin.Amount));
        throw new NodeException(
            RefusalCode.ChainRefused,
            $"it lacks the blocks with {amount} BTC of the account, from block {missing.Min(coin => coin.Height)} on: "
                + $"use a blockchain node that isn't pruned, or give the wallet {wallet} those transactions with importprunedfunds"
        );
    }

    private async Task<List<ChainCoin>> ScanUnspentAsync(WatchedAccount account)
    {
        var scan = await UnspentScan.RunAsync(_node, account.Scripts.First(wallets.Settings.Addresses).Select(script => script.ToHex()));
        return [.. scan.GetProperty("unspents").EnumerateArray().Select(ChainCoin.Of)];
    }

    private sealed record ChainCoin(string Transaction, uint Index, ulong Amount, ulong Height)
    {
        public static ChainCoin Of(JsonElement json) =>
            new(
                json.Id("txid").ToString(),
                json.GetProperty("vout").GetUInt32(),
                json.GetProperty("amount").Satoshi(),
                json.GetProperty("height").GetUInt64()
            );
    }
}
