using System.Text;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// What is imported into an account's wallet: its scripts, and two marks that outlast restarts of node and client. A mark is a script
/// that nobody pays. One goes in with the account's scripts, and the other when the search for their coins has finished.
/// </summary>
internal sealed class WalletImports
{
    private const string AccountLabel = "vaultgrid",
        Begun = "vaultgrid search begun",
        Finished = "vaultgrid search finished";

    private readonly RpcNode _node;
    private readonly string _path;
    private readonly WatchedAccount _account;
    private readonly ChainSettings _settings;
    private readonly bool _hasDescriptors;

    // The wallet's descriptors, or the labels of one of the older kind.
    private List<string> _entries = [];

    private WalletImports(RpcNode node, string path, WatchedAccount account, ChainSettings settings, bool hasDescriptors) =>
        (_node, _path, _account, _settings, _hasDescriptors) = (node, path, account, settings, hasDescriptors);

    public bool HasAccount => _hasDescriptors ? Place.Branches.All(HasBranch) : _entries.Contains(AccountLabel);

    /// <summary>True once the search has finished. Earlier versions set no marks, and their wallets are taken as they are.</summary>
    public bool IsComplete => HasAccount && (HasMark(Finished) || !HasMark(Begun));

    public static async Task<WalletImports> ReadAsync(
        RpcNode node,
        string path,
        WatchedAccount account,
        ChainSettings settings,
        bool hasDescriptors
    )
    {
        var entries = hasDescriptors
            ? (await node.CallBelowAsync(path, "listdescriptors"))
                .GetProperty("descriptors")
                .EnumerateArray()
                .Select(one => one.Text("desc"))
            : (await node.CallBelowAsync(path, "listlabels")).EnumerateArray().Select(label => label.Text());
        return new WalletImports(node, path, account, settings, hasDescriptors) { _entries = [.. entries] };
    }

    /// <summary>Imports what is missing, and waits for the search since ScanFrom. False where the node could not read all blocks.</summary>
    public Task<bool> ImportAndSearchAsync()
    {
        // The node searches for all of the wallet's scripts, from the oldest time in the call. So the mark alone repeats a search.
        var since = Math.Max(_settings.ScanFrom?.ToUnixTimeSeconds() ?? 0, 0);
        return ImportAsync([Mark(Begun), .. _hasDescriptors ? Descriptors() : Scripts()], since);
    }

    public Task MarkFinishedAsync() => ImportAsync([Mark(Finished)], "now");

    private static JsonObject ScriptImport(string hex, string label) =>
        new()
        {
            ["scriptPubKey"] = hex,
            ["watchonly"] = true,
            ["label"] = label,
        };

    // A descriptor that is there is left alone: the node has widened its range, and refuses a narrower one.
    private IEnumerable<JsonObject> Descriptors() =>
        Place
            .Branches.Where(branch => !HasBranch(branch))
            .Select(branch => new JsonObject
            {
                ["desc"] = _account.Descriptor(branch),
                ["range"] = _settings.Addresses - 1,
                ["internal"] = branch == Place.Change,
            });

    // Wallets of the older kind know no taproot descriptors.
    private IEnumerable<JsonObject> Scripts() =>
        _account.Scripts.First(_settings.Addresses).Select(script => ScriptImport(script.ToHex(), AccountLabel));

    private bool HasBranch(uint branch) => _entries.Exists(descriptor => descriptor.Contains($"/{branch}/*", StringComparison.Ordinal));

    private bool HasMark(string mark) => _entries.Contains(_hasDescriptors ? OutputDescriptor.Of(ScriptOf(mark)) : mark);

    private LockingScript ScriptOf(string mark) => LockingScript.P2wsh(Encoding.ASCII.GetBytes($"{_account.WalletName} {mark}"));

    private JsonObject Mark(string mark) =>
        _hasDescriptors
            ? new JsonObject { ["desc"] = OutputDescriptor.Of(ScriptOf(mark)), ["label"] = mark }
            : ScriptImport(Convert.ToHexStringLower(ScriptOf(mark).Bytes.Span), mark);

    private async Task<bool> ImportAsync(JsonObject[] imports, JsonNode timestamp)
    {
        foreach (var import in imports)
            import["timestamp"] = timestamp.DeepClone();
        var results = await _node.CallLongAsync(_path, _hasDescriptors ? "importdescriptors" : "importmulti", new JsonArray(imports));
        var errors = results
            .EnumerateArray()
            .Where(result => !result.GetProperty("success").GetBoolean())
            .Select(result => result.GetProperty("error").Text("message"))
            .ToList();

        // After "Rescan failed" the scripts are imported all the same.
        return errors.Find(error => !error.StartsWith("Rescan failed", StringComparison.Ordinal)) is { } refused
            ? throw new NodeException(RefusalCode.ChainRefused, $"it can't watch the account: {_node.Redact(refused)}")
            : errors.Count == 0;
    }
}
