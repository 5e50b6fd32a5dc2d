namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// One account's wallet on one node. It answers only once it is loaded and has searched the chain, which goes on in the background.
/// </summary>
internal sealed class NodeWallet(string name, NodeWallets wallets)
{
    // A pruned node can't load a wallet whose last block it has deleted. That wallet gets a successor, this often at most.
    private const int MostSuccessors = 16;

    private readonly RpcNode _node = wallets.Node;
    private readonly Lock _gate = new();
    private Opening? _opening;
    private WalletSearch? _search;

    public NodeCoins Coins { get; } = new(wallets.Node);

    public async Task<JsonElement> CallAsync(WatchedAccount account, string method, JsonNode[] parameters)
    {
        var opening = await OpenedAsync(account, outdated: null);
        try
        {
            return await _node.CallBelowAsync(_search!.Path, method, [.. parameters.Select(parameter => parameter.DeepClone())]);
        }
        catch (NodeException failure) when (failure.Error?.Code == CoreErrors.WalletNotFound)
        {
            // The node was restarted, or the wallet unloaded.
            await OpenedAsync(account, opening);
        }

        try
        {
            return await _node.CallBelowAsync(_search!.Path, method, parameters);
        }
        catch (NodeException failure) when (failure.Error?.Code == CoreErrors.WalletNotFound)
        {
            throw NotReady(failure);
        }
    }

    // Mostly another process is creating, loading, searching or unloading the same wallet.
    private static bool IsContended(NodeException failure) =>
        failure.Error?.Code
            is CoreErrors.WalletError
                or CoreErrors.WalletAlreadyLoaded
                or CoreErrors.WalletAlreadyExists
                or CoreErrors.WalletNotFound;

    private NodeException NotReady(NodeException failure) =>
        new(RefusalCode.ChainUnavailable, $"its wallet {name} isn't ready: {failure.Message}");

    private async Task<Opening> OpenedAsync(WatchedAccount account, Opening? outdated)
    {
        Opening opening;
        lock (_gate)
        {
            if (_opening is null || _opening == outdated)
                _opening = new Opening(Task.Run(() => OpenAsync(account)), wallets.Time.GetTimestamp());
            opening = _opening;
        }

        // Callers wait for a search during its first Timeout only. After that they hear at once how far it is.
        var left = wallets.Settings.Timeout - wallets.Time.GetElapsedTime(opening.Started);
        if (left > TimeSpan.Zero)
            await opening.Task.WaitAsync(left, wallets.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!opening.Task.IsCompleted)
            throw await ProgressAsync();

        // A failure is reported once, however late, before the next call starts anew.
        lock (_gate)
        {
            if (_opening == opening && opening.Task.IsFaulted)
                _opening = null;
        }

        await opening.Task;
        return opening;
    }

    private async Task<NodeException> ProgressAsync()
    {
        try
        {
            if (_search is { } search)
                await search.IdleWalletAsync();
        }
        catch (NodeException failure) when (failure.Error?.Code == CoreErrors.WalletNotFound)
        {
            return new NodeException(RefusalCode.ChainUnavailable, "it is loading the account's wallet again");
        }

        return new NodeException(RefusalCode.ChainUnavailable, "it is still preparing the account's wallet, one account at a time");
    }

    private async Task OpenAsync(WatchedAccount account)
    {
        try
        {
            var loaded = await LoadedAsync();
            if (loaded is null)
                await wallets.Loads.RunAsync(async () => loaded = await LoadAsync());
            if (_search?.Wallet != loaded)
                _search = new WalletSearch(loaded!, wallets);
            await _search!.CompleteAsync(account);
        }
        catch (NodeException failure) when (IsContended(failure))
        {
            throw NotReady(failure);
        }
        catch (NodeException failure) when (failure.Error?.Code == RpcError.MethodNotFound)
        {
            throw new NodeException(
                RefusalCode.ChainRefused,
                $"{failure.Message}; watching an account takes a blockchain node without -disablewallet"
            );
        }
    }

    private async Task<string?> LoadedAsync() =>
        (await _node.CallAsync("listwallets"))
            .EnumerateArray()
            .Select(wallet => wallet.Text())
            .FirstOrDefault(wallet => wallet.StartsWith(name, StringComparison.Ordinal) && Generations().Contains(wallet));

    private IEnumerable<string> Generations() => Enumerable.Range(2, MostSuccessors).Select(number => $"{name}-{number}").Prepend(name);

    // A wallet that is loaded when the node starts sees every block before it is pruned.
    private async Task<string> LoadAsync()
    {
        const bool LoadOnStartup = true,
            WithoutPrivateKeys = true,
            Blank = true;
        foreach (var wallet in Generations())
        {
            try
            {
                await _node.CallLongAsync(path: null, "loadwallet", wallet, LoadOnStartup);
                return wallet;
            }
            catch (NodeException failure) when (failure.Error?.Code == CoreErrors.WalletNotFound)
            {
                // The node's defaults stand for passphrase, avoid_reuse and descriptors.
                await _node.CallAsync("createwallet", wallet, WithoutPrivateKeys, Blank, null, null, null, LoadOnStartup);
                return wallet;
            }
            catch (NodeException failure) when (failure.Error?.Says("beyond pruned data") == true)
            {
                continue;
            }
        }

        throw new NodeException(RefusalCode.ChainRefused, $"it has pruned blocks that its wallets {name}… need: remove those wallets");
    }

    private sealed record Opening(Task Task, long Started);
}
