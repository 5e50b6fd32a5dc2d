using System.Text;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>An account's watch-only wallet on each node, which is made or loaded when it is needed.</summary>
internal sealed class WatchedAccount(BitcoinAccount account, ChainSettings settings)
{
    private const int WalletError = -4, WalletNotFound = -18, WalletAlreadyLoaded = -35;
    private const string Label = "vaultgrid";

    private static readonly uint[] Branches = [AccountScripts.Receiving, AccountScripts.Change];

    private readonly Dictionary<RpcNode, Task> _opened = [];

    // Other settings make another wallet, which searches the chain anew.
    private readonly string _name =
        $"{Label}-{Hash256.Sha256(Encoding.ASCII.GetBytes($"{account.Descriptor(AccountScripts.Receiving)} {settings.Addresses} {settings.ScanFrom?.ToUnixTimeSeconds()}")).ToString()[2..34]}";

    private readonly Lazy<Dictionary<LockingScript, (uint Branch, uint Index)>> _places = new(() =>
        Branches.SelectMany(branch => Enumerable.Range(0, settings.Addresses).Select(index => (Branch: branch, Index: (uint)index))).ToDictionary(place => account.OriginAt(place.Branch, place.Index).Script));

    private string Path => $"wallet/{_name}";

    /// <summary>Which of the account's watched addresses a script is.</summary>
    public (uint Branch, uint Index)? PlaceOf(LockingScript script) => _places.Value.TryGetValue(script, out var place) ? place : null;

    public async Task<JsonElement> CallAsync(RpcNode node, string method, params JsonNode[] parameters)
    {
        var opening = Opening(node, outdated: null);
        await opening;
        try
        {
            return await node.CallBelowAsync(Path, method, [.. parameters.Select(parameter => parameter.DeepClone())]);
        }
        catch (NodeException failure) when (failure.Error?.Code == WalletNotFound)
        {
            // The node was restarted.
            await Opening(node, opening);
            return await node.CallBelowAsync(Path, method, parameters);
        }
    }

    private Task Opening(RpcNode node, Task? outdated)
    {
        lock (_opened) return _opened.TryGetValue(node, out var opening) && !opening.IsFaulted && opening != outdated ? opening : _opened[node] = OpenAsync(node);
    }

    private async Task OpenAsync(RpcNode node)
    {
        try
        {
            await LoadAsync(node);
            var hasDescriptors = (await IdleWalletAsync(node)).Member("descriptors")?.GetBoolean() == true;
            var isImported = hasDescriptors
                ? (await node.CallBelowAsync(Path, "listdescriptors")).GetProperty("descriptors").GetArrayLength() >= Branches.Length
                : (await node.CallBelowAsync(Path, "listlabels")).EnumerateArray().Any(label => label.ValueEquals(Label));

            // Another process may have imported it just now, and its search goes on.
            await (isImported ? IdleWalletAsync(node) : ImportAsync(node, hasDescriptors));
        }
        catch (NodeException failure) when (failure.Error?.Code is WalletError or WalletAlreadyLoaded)
        {
            throw new NodeException(RefusalCode.ChainUnavailable, $"its wallet {_name} isn't ready: {failure.Message}");
        }
        catch (NodeException failure) when (failure.Error?.Code == RpcError.MethodNotFound)
        {
            throw new NodeException(RefusalCode.ChainRefused, "it keeps no wallets, which watching an account takes: start it without -disablewallet");
        }
    }

    private async Task LoadAsync(RpcNode node)
    {
        const bool WithoutPrivateKeys = true, Blank = true;
        if ((await node.CallAsync("listwallets")).EnumerateArray().Any(wallet => wallet.ValueEquals(_name))) return;
        try
        {
            await node.CallAsync("loadwallet", _name);
        }
        catch (NodeException failure) when (failure.Error?.Code == WalletNotFound)
        {
            await node.CallAsync("createwallet", _name, WithoutPrivateKeys, Blank);
        }
    }

    // A search outlives the call that began it. Until it ends, the wallet knows only some of the coins.
    private async Task<JsonElement> IdleWalletAsync(RpcNode node)
    {
        var wallet = await node.CallBelowAsync(Path, "getwalletinfo");
        return wallet.Member("scanning") is { ValueKind: JsonValueKind.Object } search
            ? throw new NodeException(RefusalCode.ChainUnavailable, $"it is searching the chain for the account's coins, {search.GetProperty("progress").GetDouble():P0} done; ScanFrom shortens that")
            : wallet;
    }

    private async Task ImportAsync(RpcNode node, bool hasDescriptors)
    {
        // Wallets of the older kind know no taproot descriptors, so they get the scripts.
        var since = Math.Max(settings.ScanFrom?.ToUnixTimeSeconds() ?? 0, 0);
        var imports = hasDescriptors
            ? Branches.Select(branch => new JsonObject { ["desc"] = account.Descriptor(branch), ["timestamp"] = since, ["range"] = settings.Addresses - 1, ["internal"] = branch == AccountScripts.Change })
            : _places.Value.Keys.Select(script => new JsonObject { ["scriptPubKey"] = Convert.ToHexStringLower(script.Bytes.Span), ["timestamp"] = since, ["watchonly"] = true, ["label"] = Label });
        foreach (var result in (await node.CallBelowAsync(Path, hasDescriptors ? "importdescriptors" : "importmulti", new JsonArray([.. imports]))).EnumerateArray())
            if (!result.GetProperty("success").GetBoolean())
                throw new NodeException(RefusalCode.ChainRefused, $"it can't watch the account: {NodeText.Printable(result.GetProperty("error").Text("message"))}");
    }
}
