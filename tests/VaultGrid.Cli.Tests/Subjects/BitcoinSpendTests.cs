using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using NBitcoin;
using NBitcoin.Crypto;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Model;
using Script = NBitcoin.Script;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>
/// No address is shown that its key can't spend from: coins are mined to each address that any command prints of a key, another library's
/// wallet makes the PSBT, the grid signs it, and a node takes it.
/// </summary>
public sealed partial class BitcoinSpendTests(LiveGrid live, RegtestNode node) : IClassFixture<RegtestNode>
{
    private const int Maturity = 100;

    private static readonly Script Somebody = new Key().PubKey.GetScriptPubKey(ScriptPubKeyType.Segwit);

    [Fact]
    public async Task A_clusters_own_key_spends_from_every_address_that_is_shown()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.DoAsync(
            $"key create spender --cluster 1 {Desk.Admins} --algorithm bitcoin-transaction {Allowed("44'/1'/*'", "49'/1'/*'", "84'/1'/*'", "86'/1'/*'")}"
        );
        await SpendsAsync(desk, "spender", "p2pkh", "p2sh-p2wpkh", "p2wpkh", "p2tr");
    }

    [Fact]
    public async Task A_key_of_several_clusters_spends_from_every_address_that_is_shown()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.DealAsync("joint-spender", $"--algorithm bitcoin-transaction {Allowed("44/1/*", "49/1/*", "84/1/*", "86/1/*")}");
        await SpendsAsync(desk, "joint-spender", "p2pkh", "p2sh-p2wpkh", "p2wpkh");
    }

    [Fact]
    public async Task A_key_that_nodes_generated_together_spends_from_every_address_that_is_shown()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.DoAsync(
            $"hsm keygen shared-spender --scheme taproot --holders 1/1,1/2,2/1,2/2 --faulty 1 {Desk.Admins} --algorithm bitcoin-transaction {Allowed("86/1/*")}"
        );
        foreach (var place in (string[])["0/0", "0/1", "1/0"])
            _ = await desk.RunAsync($"vaultgrid hsm getpk shared-spender --path m/86/1/0/{place} --tweak key");
        await SpendsAsync(desk, "shared-spender", "p2tr");
    }

    [Fact]
    public async Task A_shared_ecdsa_key_spends_from_every_address_that_is_shown()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.ShareAsync("ecdsa-spender", $"--algorithm bitcoin-transaction {Allowed("44/1/*", "49/1/*", "84/1/*")}");
        await SpendsAsync(desk, "ecdsa-spender", "p2pkh", "p2sh-p2wpkh", "p2wpkh");
    }

    [Fact]
    public async Task A_key_that_signs_raw_hashes_spends_from_addresses_at_every_path()
    {
        node.Need();
        using var desk = new Desk(live.Grid);
        var shown = new Dictionary<Script, string>();
        foreach (var account in (await desk.AskAsync("key accounts treasury --cluster 1")).GetProperty("accounts").EnumerateArray())
        foreach (
            var script in ScriptsIn(
                $"{account.GetProperty("address")} {account.GetProperty("bitcoinSegwit")} {account.GetProperty("bitcoinTaproot")}"
            )
        )
            shown[script] = account.GetProperty("path").GetString()!;
        Assert.Equal(12, shown.Count);

        var spend = Network.RegTest.CreateTransaction();
        var coins = new List<Transaction>();
        foreach (var script in shown.Keys)
            coins.Add(Transaction.Parse((await MineAsync(script))[0].GetProperty("hex").GetString()!, Network.RegTest));
        _ = await node.MineAsync(Maturity, Somebody.ToBytes());
        foreach (var coin in coins)
            spend.Inputs.Add(new OutPoint(coin, 0));
        spend.Outputs.Add(Money.Satoshis(coins.Sum(coin => coin.Outputs[0].Value.Satoshi) - 100_000), Somebody);
        var psbt = PSBT.FromTransaction(spend, Network.RegTest).AddTransactions([.. coins]);
        foreach (var (input, (script, path)) in psbt.Inputs.Zip(shown))
            await SignRawAsync(desk, psbt, input, script, path);
        psbt.Finalize();
        _ = await node.CallAsync("", "sendrawtransaction", psbt.ExtractTransaction().ToHex());
    }

    [Theory]
    [InlineData("m/84'/0'/0'", "p2wpkh", 1450)]
    [InlineData("m/44'/0'/0'", "p2pkh", 650)]
    public async Task A_transaction_may_have_as_many_inputs_as_nodes_take(string path, string type, int inputs)
    {
        using var desk = new Desk(live.Grid);
        var account = (await desk.AskAsync("key accounts treasury --cluster 1 --wallets"))
            .GetProperty("bitcoinAccounts")
            .EnumerateArray()
            .First(account => account.GetProperty("type").GetString() == type);
        var wallet = new WatchingWallet(account.GetProperty("receivingDescriptor").GetString()!);
        var coins = Enumerable
            .Range(0, inputs)
            .Select(index => (Branch: 0u, Index: (uint)index, Paid: Pays(wallet.ScriptAt(0, (uint)index))))
            .ToList();
        var psbt = desk.Place("gather.psbt", wallet.Spend(coins, Somebody).ToBytes());
        var signed = await desk.DoAsync($"request new sign-psbt --cluster 1 --key treasury --path \"{path}\" --psbt {psbt}", "sign");
        var whole = Transaction.Parse(signed.GetProperty("transaction").GetString()!, Network.RegTest);
        Assert.Equal(inputs, whole.Inputs.Count);
        Assert.True(whole.Inputs.AsIndexedInputs().Last().VerifyScript(coins[^1].Paid.Outputs[0]));
    }

    [Theory]
    [InlineData(KeyCustody.Dealt), InlineData(KeyCustody.Shared)]
    public async Task A_limit_counts_a_transaction_once_however_many_signatures_it_takes(KeyCustody custody)
    {
        var (key, policy) = ($"ruled-{custody.Name()}-spender", $"--algorithm bitcoin-transaction {Allowed("84/0/*")}");
        using var desk = new Desk(live.Grid);
        var rules = desk.Place("rules.txt", "token bitcoin:mainnet/coin BTC 8\n\npermit transfer total 100 BTC in 1d\n"u8.ToArray());
        _ = await (custody == KeyCustody.Dealt ? desk.DealAsync(key, policy) : desk.ShareAsync(key, policy));
        _ = await desk.DoAsync($"key policy {key} --cluster 1 {Desk.Admins} {policy} --rules {rules}");
        var account = (await desk.AskAsync($"key accounts {key} --cluster 1 --wallets")).GetProperty("bitcoinAccounts")[0];
        var wallet = new WatchingWallet(account.GetProperty("receivingDescriptor").GetString()!);

        // Half of it is paid, the rest returns: 10 of 20 BTC, then 150 of 300. Four times 10 would exceed a node's part of the limit.
        foreach (var (value, isAllowed) in new[] { (5, true), (75, false) })
        {
            var coins = Enumerable
                .Range(0, 4)
                .Select(index => (Branch: 0u, Index: (uint)index, Paid: Pays(wallet.ScriptAt(0, (uint)index), value)))
                .ToList();
            var order =
                $"request new sign-psbt --cluster 1 --key {key} --path m/84/0/0 --psbt {desk.Place($"{value}.psbt", wallet.Spend(coins, Somebody).ToBytes())}";
            if (isAllowed)
                Assert.True((await desk.DoAsync(order, "sign")).TryGetProperty("transaction", out _));
            else
                Assert.Contains(
                    "policy.rules",
                    (await Assert.ThrowsAnyAsync<Exception>(() => desk.DoAsync(order, "sign"))).Message,
                    StringComparison.Ordinal
                );
        }
    }

    [Fact]
    public async Task Approvers_see_the_fee_and_where_the_rest_returns()
    {
        using var desk = new Desk(live.Grid);
        var account = (await desk.AskAsync("key accounts treasury --cluster 1 --wallets"))
            .GetProperty("bitcoinAccounts")
            .EnumerateArray()
            .First(account => account.GetProperty("type").GetString() == "p2wpkh");
        var wallet = new WatchingWallet(account.GetProperty("receivingDescriptor").GetString()!);
        var psbt = wallet.Spend([(0, 0, Pays(wallet.ScriptAt(0, 0)))], Somebody);
        _ = await desk.RunAsync(
            $"vaultgrid request new sign-psbt --cluster 1 --key treasury --path \"m/84'/0'/0'\" --psbt {desk.Place("payout.psbt", psbt.ToBytes())} --purpose test --out payout.json"
        );

        var fee = psbt.GetFee();
        Assert.Equal(
            fee.Satoshi.ToString(CultureInfo.InvariantCulture),
            (await desk.AskAsync("request show payout.json")).GetProperty("fee").GetString()
        );
        var shown = await desk.RunAsync("vaultgrid request show payout.json");
        Assert.Matches($"(?m)^fee: +{fee.ToUnit(MoneyUnit.BTC).ToString("0.########", CultureInfo.InvariantCulture)} BTC$", shown);
        Assert.Matches("(?m)^the rest returns to: +m/84'/0'/0'/1/[0-9]+$", shown);

        // The same PSBT in each form in which wallets and nodes hand it out.
        var (hex, base64) = (Convert.ToHexString(psbt.ToBytes()), psbt.ToBase64());
        foreach (var (place, text) in new[] { $"{hex}\r\n", $"\uFEFF{base64}\r\n", $"{{ \"psbt\": \"{base64}\", \"fee\": 0.1 }}" }.Index())
        {
            _ = desk.Place($"{place}.txt", Encoding.UTF8.GetBytes(text));
            _ = await desk.RunAsync(
                $"vaultgrid request new sign-psbt --cluster 1 --key treasury --path \"m/84'/0'/0'\" --psbt {place}.txt --purpose test --out same-{place}.json && cmp payout.document.psbt same-{place}.document.psbt"
            );
        }
    }

    [Fact]
    public async Task What_others_have_to_sign_too_is_handed_on_as_a_psbt()
    {
        using var desk = new Desk(live.Grid);
        var account = (await desk.AskAsync("key accounts treasury --cluster 1 --wallets"))
            .GetProperty("bitcoinAccounts")
            .EnumerateArray()
            .First(account => account.GetProperty("type").GetString() == "p2wpkh");
        var wallet = new WatchingWallet(account.GetProperty("receivingDescriptor").GetString()!);
        var theirs = new Key();
        Transaction[] paid = [Pays(wallet.ScriptAt(0, 0)), Pays(theirs.PubKey.GetScriptPubKey(ScriptPubKeyType.Segwit))];
        var psbt = wallet.Spend([(0, 0, paid[0])], Somebody, paid[1]);

        var signed = await desk.DoAsync(
            $"request new sign-psbt --cluster 1 --key treasury --path \"m/84'/0'/0'\" --psbt {desk.Place("joint.psbt", psbt.ToBytes())}",
            "sign --out joint-signed.psbt"
        );
        Assert.False(signed.TryGetProperty("transaction", out _));
        Assert.False((await desk.AskRestAsync()).GetProperty("signedBitcoin").TryGetProperty("transaction", out _));
        var whole = PSBT.Parse(signed.GetProperty("psbt").GetString()!, Network.RegTest)
            .SignWithKeys(theirs)
            .Finalize()
            .ExtractTransaction();
        Assert.All(paid.Zip(whole.Inputs.AsIndexedInputs()), pair => Assert.True(pair.Second.VerifyScript(pair.First.Outputs[0])));
    }

    private static Transaction Pays(Script script, int value = 1)
    {
        var transaction = Network.RegTest.CreateTransaction();
        transaction.Inputs.Add(new OutPoint(uint256.One, 0));
        transaction.Outputs.Add(Money.Coins(value), script);
        return transaction;
    }

    private static async Task SignRawAsync(Desk desk, PSBT psbt, PSBTInput input, Script script, string path)
    {
        var isTaproot = script.IsScriptType(ScriptType.Taproot);
        var account = await desk.AskAsync($"key xpub treasury --cluster 1 --path \"{path}\"");
        var key = new PubKey(account.GetProperty("publicKey").GetString()![2..]);
        if (isTaproot)
            input.TaprootInternalKey = key.TaprootInternalKey;
        if (script.IsScriptType(ScriptType.P2SH))
            input.RedeemScript = key.WitHash.ScriptPubKey;
        var hash = isTaproot
            ? input.GetSignatureHash(TaprootSigHash.Default, psbt.PrecomputeTransactionData())
            : input.GetSignatureHash(SigHash.All, null);
        var signed = await desk.DoAsync(
            $"request new {(isTaproot ? "sign-taproot --tweak key" : "sign-digest")} --cluster 1 --key treasury --path \"{path}\" --digest 0x{Convert.ToHexStringLower(hash.ToBytes())}",
            "sign"
        );
        var signature = Convert.FromHexString(signed.GetProperty("signature").GetString()![2..]);
        if (isTaproot)
            input.TaprootKeySignature = new TaprootSignature(new SchnorrSignature(signature), TaprootSigHash.Default);
        else
            input.PartialSigs.Add(key, new TransactionSignature(ECDSASignature.FromDER(signature), SigHash.All));
    }

    private static string Allowed(params IEnumerable<string> accounts) =>
        string.Join(' ', accounts.Select(account => $"--allow-path \"m/{account}/*/*\""));

    private async Task SpendsAsync(Desk desk, string key, params string[] types)
    {
        node.Need();
        var accounts = (await desk.AskAsync($"key accounts {key} --cluster 1 --network regtest --count 2 --wallets"))
            .GetProperty("bitcoinAccounts")
            .EnumerateArray()
            .ToList();
        Assert.Equal(types.Order(), accounts.Select(account => account.GetProperty("type").GetString()!).Order());
        _ = await desk.RunAsync(
            $"vaultgrid key accounts {key} --cluster 1 --network testnet --count 2; vaultgrid key accounts {key} --cluster 1 || true"
        );
        foreach (var path in accounts.Select(account => account.GetProperty("path").GetString()))
        foreach (var place in (string[])["", "/0/0", "/0/1", "/1/0"])
            _ = await desk.RunAsync(
                $"vaultgrid key xpub {key} --cluster 1 --path \"{path}{place}\"; vaultgrid key xpub {key} --cluster 1 --path \"{path}{place}\" --json"
            );

        // What a command shows is one of these, or the test has nothing to say of it.
        (uint Branch, uint Index)[] places = [(0, 0), (0, 1), (1, 0)];
        var wallets = accounts.Select(account => new WatchingWallet(account.GetProperty("receivingDescriptor").GetString()!)).ToList();
        var spent = wallets.SelectMany(wallet => places.Select(place => wallet.ScriptAt(place.Branch, place.Index))).ToHashSet();
        var shown = desk.Said.SelectMany(ScriptsIn).ToHashSet();
        Assert.True(shown.Count >= 2 * types.Length, $"{shown.Count} addresses");
        Assert.Empty(shown.Except(spent));
        Assert.DoesNotContain(desk.Said, said => EthereumAddress().IsMatch(said));

        var coins = new Dictionary<Script, Transaction>();
        foreach (var script in spent)
            coins[script] = Transaction.Parse((await MineAsync(script))[0].GetProperty("hex").GetString()!, Network.RegTest);
        _ = await node.MineAsync(Maturity, Somebody.ToBytes());
        foreach (var (account, wallet) in accounts.Zip(wallets))
        {
            var psbt = wallet.Spend(
                [.. places.Select(place => (place.Branch, place.Index, coins[wallet.ScriptAt(place.Branch, place.Index)]))],
                Somebody
            );
            await SpendAsync(desk, key, account, psbt);
        }
    }

    private async Task SpendAsync(Desk desk, string key, JsonElement account, PSBT psbt)
    {
        var type = account.GetProperty("type").GetString();
        var file = desk.Place($"{type}.psbt", psbt.ToBytes());
        var signed = await desk.DoAsync(
            $"request new sign-psbt --cluster 1 --key {key} --path \"{account.GetProperty("path").GetString()}\" --psbt {file}",
            $"sign --out {type}-signed.psbt"
        );
        var id = (await node.CallAsync("", "sendrawtransaction", signed.GetProperty("transaction").GetString())).GetString();
        Assert.Equal(signed.GetProperty("transactionId").GetString(), id);
        Assert.Contains((await MineAsync(Somebody)).Skip(1), transaction => transaction.GetProperty("txid").GetString() == id);

        // REST has it too, and so has who reads it with the SDK.
        var answer = await desk.AskRestAsync();
        var (rest, typed) = (
            answer.GetProperty("signedBitcoin"),
            (
                await live.Grid.Client.GetRequestAsync(
                    RequestId.Parse(answer.GetProperty("requestId").GetString()!),
                    TestContext.Current.CancellationToken
                )
            )
                .Value
                .SignedBitcoin!
        );
        Assert.Equal(
            (id, $"0x{signed.GetProperty("transaction").GetString()}"),
            (rest.GetProperty("transactionId").GetString(), rest.GetProperty("transaction").GetString())
        );
        Assert.Equal((id, signed.GetProperty("psbt").GetString()), (typed.TransactionId, typed.Psbt));

        // The same as anybody else makes of the signed PSBT.
        var theirs = PSBT.Parse(signed.GetProperty("psbt").GetString()!, Network.RegTest);
        Assert.True(theirs.IsAllFinalized() || theirs.TryFinalize(out _));
        Assert.Equal(signed.GetProperty("transaction").GetString(), theirs.ExtractTransaction().ToHex());
    }

    // The transactions of the next block; the first one pays to whoever mined it.
    private async Task<List<JsonElement>> MineAsync(Script script)
    {
        var block = (await node.MineAsync(1, script.ToBytes()))[0].GetString();
        return [.. (await node.CallAsync("", "getblock", block, 2)).GetProperty("tx").EnumerateArray()];
    }

    private static IEnumerable<Script> ScriptsIn(string text)
    {
        foreach (Match word in Word().Matches(text))
        {
            foreach (var network in (Network[])[Network.Main, Network.TestNet, Network.RegTest])
            {
                Script script;
                try
                {
                    script = BitcoinAddress.Create(word.Value, network).ScriptPubKey;
                }
                catch (FormatException)
                {
                    continue;
                }

                yield return script;
                break;
            }
        }
    }

    [GeneratedRegex("(?<![A-Za-z0-9])[A-Za-z0-9]{26,90}(?![A-Za-z0-9])")]
    private static partial Regex Word();

    [GeneratedRegex("(?<![A-Za-z0-9])0x[0-9A-Fa-f]{40}(?![A-Za-z0-9])")]
    private static partial Regex EthereumAddress();
}
