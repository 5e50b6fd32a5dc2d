using NBitcoin;

namespace VaultGrid.Testing.Chains;

// The node's wallets. They are of the older kind without descriptors, as litecoind's are, and always loaded.
internal sealed partial class BitcoinMethods
{
    private readonly OrderedDictionary<string, WatchOnlyWallet> _wallets = [];

    private static JsonArray Import(WatchOnlyWallet wallet, JsonArray imports)
    {
        wallet.Import(imports.Select(import => (Script.FromHex(import!["scriptPubKey"].Text()), import["label"].Text())));
        return imports.ToJsonArray(_ => new JsonObject { ["success"] = true });
    }

    private JsonNode CallWallet(string path, string method, JsonArray parameters)
    {
        return (method, parameters) switch
        {
            ("listwallets", []) => _wallets.Keys.ToJsonArray(name => name),
            ("loadwallet", [var name, ..]) when _wallets.ContainsKey(name.Text()) => throw BitcoinErrors.WalletLoaded(),
            ("loadwallet", _) => throw BitcoinErrors.NoSuchWallet(),
            ("createwallet", [var name, ..]) => Create(name.Text()),
            ("getwalletinfo", []) => new JsonObject { ["scanning"] = false, ["descriptors"] = false },
            ("listlabels", []) => Wallet().Labels.ToJsonArray(label => label),
            ("importmulti", [JsonArray imports]) => Import(Wallet(), imports),
            ("listunspent", _) => Unspent(Wallet()).ToJsonArray(one => Describe(one.Coin, ("confirmations", one.Confirmations))),
            ("listsinceblock", [var block, ..]) => Spends(Wallet(), block.Text()),
            ("gettransaction", [var id]) => WalletEntry(Wallet(), IdOf(id)),
            _ => CallRegtest(method, parameters),
        };

        WatchOnlyWallet Wallet() => _wallets.GetValueOrDefault(path.Split('/')[^1]) ?? throw BitcoinErrors.NoSuchWallet();
    }

    private JsonObject Create(string name) =>
        _wallets.TryAdd(name, new(chain, own)) ? new() { ["name"] = name } : throw BitcoinErrors.WalletExists();

    private IEnumerable<(Coin Coin, int Confirmations)> Unspent(WatchOnlyWallet wallet) =>
        Head is { Height: > 0, Entries.Count: > 0 } && node.Errs(WrongAnswer.StaleCoins)
            ? wallet.Unspent(chain.Blocks[Head.Height - 1], Pool.Before([Head]))
            : wallet.Unspent(Head, Pool);

    private JsonObject Spends(WatchOnlyWallet wallet, string since)
    {
        var after = chain.Blocks.FirstOrDefault(block => block.Hash.ToString() == since)?.Height;
        if (after is null && since.Length > 0)
            throw BitcoinErrors.NotFound("Block not found");
        return new() { ["transactions"] = wallet.Spends().Where(IsRecent).ToJsonArray(Sent) };

        // A transaction that was ruled out is as old as its rival's block.
        bool IsRecent(BitcoinEntry entry) =>
            after is not { } height || Math.Abs(wallet.Confirmations(entry, Head)) <= Math.Max(0, Head.Height - height);

        JsonObject Sent(BitcoinEntry entry) =>
            new()
            {
                ["category"] = "send",
                ["txid"] = entry.Id.ToString(),
                ["fee"] = Money.Satoshis(-entry.Fee).ToDecimal(MoneyUnit.BTC),
                ["confirmations"] = wallet.Confirmations(entry, Head),
            };
    }

    private JsonObject WalletEntry(WatchOnlyWallet wallet, uint256 id)
    {
        var block = Head.Ledger.HeightOf(id) is { } height ? chain.Blocks[height] : null;
        if (wallet.Find(id) is not { } entry || (block is not null && node.Errs(WrongAnswer.MissingReceipt)))
            throw BitcoinErrors.NotFound("Invalid or non-wallet transaction id");
        var extra = block is not null && node.Errs(WrongAnswer.EarlyDepth) ? 100 : 0;
        return new()
        {
            ["confirmations"] = wallet.Confirmations(entry, Head) + extra,
            ["blockheight"] = block?.Height,
            ["blockhash"] = block?.Hash.ToString(),
            ["hex"] = entry.Transaction.ToHex(),
        };
    }
}
