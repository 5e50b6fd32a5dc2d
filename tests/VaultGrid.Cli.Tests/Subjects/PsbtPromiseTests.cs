using NBitcoin;
using VaultGrid.Cli.Tests.Scripts;
using Script = NBitcoin.Script;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>Whoever may ask for a signature without approvers gets none for a PSBT that can do more than it shows.</summary>
public sealed class PsbtPromiseTests(LiveGrid live)
{
    private const string Account = "m/84'/0'/0'";
    private const string Rules = """
        token bitcoin:mainnet/coin BTC 8
        permit transfer each 2 BTC fee 0.001 BTC
        permit transfer each 2 BTC fee 0.001 BTC by local
        """;

    private static readonly Script Payee = new Key().PubKey.GetScriptPubKey(ScriptPubKeyType.Segwit);

    [Fact]
    public async Task An_own_call_is_refused_where_a_coin_of_the_account_is_passed_off_as_a_small_taproot_input()
    {
        using var desk = new Desk(live.Grid);
        var wallet = await CreateAsync(desk, "unproven");
        Task<string> SignAsync(string name, PSBT psbt) =>
            desk.RunAsync(
                $"vaultgrid {Order("unproven", desk.Place($"{name}.psbt", psbt.ToBytes()))} --purpose test --out {name}.json 2>&1"
                    + $" && vaultgrid sign {name}.json --own-call --json 2>&1 || true"
            );

        Assert.Contains("\"transactionId\"", await SignAsync("honest", Payment(wallet)), StringComparison.Ordinal);

        var disguised = Disguised(Payment(wallet, spend => spend.Outputs.RemoveAt(1)));
        Assert.Contains("nothing proves what input 1", await SignAsync("disguised", disguised), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_enclave_signs_a_replacement_only_where_the_change_alone_shrinks()
    {
        using var desk = new Desk(live.Grid);
        var wallet = await CreateAsync(desk, "bumped");
        _ = await desk.DoAsync($"{Order("bumped", desk.Place("approved.psbt", Payment(wallet).ToBytes()))} --fee-ceiling 0.001", "sign");
        Assert.Matches("(?m)^valid only: +after block 950000$", await desk.RunAsync("vaultgrid request show request-2.json"));

        Task<string> ReplaceAsync(PSBT psbt) =>
            desk.RunAsync(
                "vaultgrid sign request-2.json --approval request-2-1.approval --approval request-2-2.approval"
                    + $" --replace {desk.Place("next.psbt", psbt.ToBytes())} --json 2>&1 || true"
            );

        var bump = Payment(wallet, spend => spend.Outputs[1].Value -= Money.Satoshis(1000));
        Assert.Contains("\"transactionId\"", await ReplaceAsync(bump), StringComparison.Ordinal);

        (string Refusal, PSBT Psbt)[] others =
        [
            ("its lock time is 0", Payment(wallet, spend => spend.LockTime = 0)),
            ("sequence numbers", Payment(wallet, spend => spend.Inputs[1].Sequence = Sequence.Final)),
            ("outputs differ", Payment(wallet, spend => spend.Outputs[1].ScriptPubKey = wallet.ScriptAt(0, 4711), (0, 4711))),
            ("nothing proves what input 1", Disguised(Payment(wallet, spend => spend.Outputs.RemoveAt(1)))),
        ];
        foreach (var (refusal, psbt) in others)
            Assert.Contains(refusal, await ReplaceAsync(psbt), StringComparison.Ordinal);
    }

    private static string Order(string key, string file) =>
        $"request new sign-psbt --cluster 1 --key {key} --path \"{Account}\" --psbt {file}";

    private static async Task<WatchingWallet> CreateAsync(Desk desk, string key)
    {
        var rules = desk.Place("rules.txt", System.Text.Encoding.UTF8.GetBytes(Rules));
        _ = await desk.DoAsync(
            $"key create {key} --cluster 1 {Desk.Admins} --algorithm bitcoin-transaction --allow-path \"{Account}/*/*\""
                + $" --rules {rules} --permit \"$VAULTGRID_CLIENT_CERT\""
        );
        var accounts = (await desk.AskAsync($"key accounts {key} --cluster 1 --wallets")).GetProperty("bitcoinAccounts");
        return new WatchingWallet(accounts[0].GetProperty("receivingDescriptor").GetString()!);
    }

    // Two coins of 1 BTC. Of them 0.9999 BTC are paid, and the rest returns but for a fee of 0.0001 BTC.
    private static PSBT Payment(WatchingWallet wallet, Action<Transaction>? edit = null, (uint Branch, uint Index)? rest = null)
    {
        Transaction[] coins = [Funding(wallet.ScriptAt(0, 0)), Funding(wallet.ScriptAt(0, 1))];
        var spend = Network.RegTest.CreateTransaction();
        spend.LockTime = 950_000;
        foreach (var coin in coins)
            spend.Inputs.Add(new OutPoint(coin, 0), sequence: Sequence.OptInRBF);
        spend.Outputs.Add(Money.Coins(0.9999m), Payee);
        spend.Outputs.Add(Money.Coins(1), wallet.ScriptAt(1, 0));
        edit?.Invoke(spend);

        var psbt = PSBT.FromTransaction(spend, Network.RegTest);
        foreach (var input in psbt.Inputs)
        {
            input.NonWitnessUtxo = coins[input.Index];
            wallet.AddOrigin(input, 0, input.Index);
        }

        var (branch, index) = rest ?? (1, 0);
        if (psbt.Outputs.Count > 1)
            wallet.AddOrigin(psbt.Outputs[1], branch, index);
        return psbt;
    }

    // The second coin is said to hold 330 satoshi, so that a fee of a whole coin looks like a small one.
    private static PSBT Disguised(PSBT psbt)
    {
        var input = psbt.Inputs[1];
        input.HDKeyPaths.Clear();
        input.NonWitnessUtxo = null;
        input.WitnessUtxo = new TxOut(Money.Satoshis(330), new Key().PubKey.GetScriptPubKey(ScriptPubKeyType.TaprootBIP86));
        return psbt;
    }

    private static Transaction Funding(Script script)
    {
        var transaction = Network.RegTest.CreateTransaction();
        transaction.Inputs.Add(new OutPoint(uint256.One, 0));
        transaction.Outputs.Add(Money.Coins(1), script);
        return transaction;
    }
}
