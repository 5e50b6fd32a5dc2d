using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

public sealed class BitcoinChainTests(BitcoinFaucet faucet) : IClassFixture<BitcoinFaucet>, IDisposable
{
    private readonly BitcoinChain _client = new(faucet.Settings());

    public void Dispose() => _client.Dispose();

    [Theory]
    [
        InlineData(BitcoinAccountType.P2pkh),
        InlineData(BitcoinAccountType.P2shP2wpkh),
        InlineData(BitcoinAccountType.P2wpkh),
        InlineData(BitcoinAccountType.P2tr)
    ]
    public async Task An_account_pays_at_the_rate_asked_for_and_gets_its_change(BitcoinAccountType type)
    {
        using var wallet = new TestWallet(1, type, coin: 1);
        await faucet.FundAsync(wallet.Script(0, 3), 600_000, 500_000);
        var prepared = await PaymentAsync(wallet, 800_000);
        var reading = PsbtReading.Of(prepared.Psbt, wallet.Account).Value;
        Assert.Equal(800_000UL, Assert.Single(reading.Effects).Amount);
        Assert.Empty(reading.Warnings);

        var signed = Sign(wallet, prepared);
        Assert.InRange(prepared.Fee, Rate.For(signed.VirtualSize), Rate.For(signed.VirtualSize + 5));
        Assert.Equal(TransactionStage.Unknown, await StageAsync(wallet, signed));
        await SendAsync(signed);
        Assert.Equal(TransactionStage.Pending, await StageAsync(wallet, signed));
        await _client.PrepareAsync(wallet.Account, [new(Stranger, 50_000)], Rate).Refused(RefusalCode.ChainFunds, "wait for a block");
        await faucet.MineAsync(5);
        Assert.Equal(TransactionStage.Included, await StageAsync(wallet, signed));
        await faucet.MineAsync();
        var status = await _client.WaitAsync(wallet.Account, signed.Id, TransactionStage.Final, TimeSpan.FromSeconds(90)).Value();
        Assert.Equal(await _client.HeightAsync().Value() - 5, status.BlockNumber);
        await SendAsync(signed, SendVerdict.Spent);
        Assert.Equal([new Coin(new(signed.Id, 0), 300_000 - prepared.Fee, 1, 0, 6)], await _client.UnspentAsync(wallet.Account).Value());
        Assert.Equal(
            [wallet.Account.Path.Child(1).Child(1)],
            PsbtReading.Of((await PaymentAsync(wallet, 50_000)).Psbt, wallet.Account).Value.Returns.ToArray()
        );
    }

    [Fact]
    public async Task Two_of_three_keys_sign_one_psbt()
    {
        using var shared = new SharedWallet(2, 3, coin: 1);
        await faucet.FundAsync(LockingScript.P2wsh(shared.Wallet.ScriptAt(0, 1).Value.Span), 900_000);
        var (psbt, fee) = await _client.PrepareAsync(shared.Account(shared.Signers[0]), [new(Stranger, 400_000)], Rate).Value();
        foreach (var signer in shared.Signers.Skip(1))
            psbt = psbt.WithSignatures(PsbtReading.Of(psbt, shared.Account(signer)).Value.Parts.Select(signer.Sign)).Value;
        var signed = psbt.ToTransaction().Value;
        Assert.InRange(fee, Rate.For(signed.VirtualSize), Rate.For(signed.VirtualSize + 2));
        await SendAsync(signed);
    }

    [Fact]
    public async Task Replacements_keep_every_input_and_only_the_last_is_mined()
    {
        using var wallet = await FundedAsync(2, 600_000, 500_000);
        var first = await PaymentAsync(wallet, 800_000);
        var least = FeeBump.SpeedUp(wallet.Account, first.Psbt, Rate).Value;
        var capped = FeeBump.SpeedUp(wallet.Account, least.Psbt, FeeRate.PerVByte(400), feeCeiling: 10_000).Value;
        var cancelled = FeeBump.Cancel(wallet.Account, capped.Psbt, Rate, feeCeiling: 10_000).Value;
        Assert.Equal(10_000UL, cancelled.Fee);
        Assert.Equal(800_000UL, Assert.Single(PsbtReading.Of(capped.Psbt, wallet.Account).Value.Effects).Amount);
        Assert.Equal(RefusalCode.ChainFee, FeeBump.SpeedUp(wallet.Account, capped.Psbt, Rate, feeCeiling: 10_000).Refusal?.Code);
        foreach (var version in new[] { first, least, capped, cancelled })
        {
            Assert.Equal(Inputs(first), Inputs(version));
            await SendAsync(Sign(wallet, version));
        }

        await SendAsync(Sign(wallet, first), SendVerdict.ReplacementUnderpriced);
        Assert.Equal(TransactionStage.Unknown, await StageAsync(wallet, Sign(wallet, first)));
        await faucet.MineAsync();
        Assert.Equal(TransactionStage.Conflicted, await StageAsync(wallet, Sign(wallet, first)));
        await SendAsync(Sign(wallet, first), SendVerdict.Spent);
        Assert.Equal(1_100_000 - cancelled.Fee, Assert.Single(await _client.UnspentAsync(wallet.Account).Value()).Amount);
    }

    [Fact]
    public async Task A_reorganisation_takes_a_payment_back_into_the_pool()
    {
        using var wallet = await FundedAsync(3, 600_000);
        var signed = Sign(wallet, await PaymentAsync(wallet, 100_000));
        await SendAsync(signed);
        await faucet.Node.MineAsync(1, wallet.Script(0, 99).Bytes);
        var first = await _client.StatusAsync(wallet.Account, signed.Id).Value();
        await faucet.Node.CallAsync("", "invalidateblock", first.BlockHash);
        await faucet.Node.CallAsync("", "syncwithvalidationinterfacequeue");
        Assert.Equal(TransactionStage.Pending, await StageAsync(wallet, signed));
        await faucet.MineAsync();
        var second = await _client.StatusAsync(wallet.Account, signed.Id).Value();
        Assert.True(second.Stage == TransactionStage.Included && second.BlockHash != first.BlockHash);
        Assert.Equal(second.BlockHash, await _client.BlockHashAsync(second.BlockNumber!.Value).Value());
        await _client.BlockHashAsync(second.BlockNumber.Value + 1).Refused(RefusalCode.ChainUnknown);
    }

    [Fact]
    public async Task Coins_are_chosen_sparingly_and_dust_goes_to_the_miner()
    {
        using var wallet = await FundedAsync(4, 900_000, 300_000, 20_000);
        var small = await PaymentAsync(wallet, 100_000);
        Assert.Equal(300_000UL, Assert.Single(small.Psbt.Inputs).Spent.Value.Output.Amount);
        var beside = await _client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], Rate, Inputs(small).ToHashSet()).Value();
        Assert.Equal(900_000UL, Assert.Single(beside.Psbt.Inputs).Spent.Value.Output.Amount);

        var (barely, changeless) = (
            await PaymentAsync(wallet, 900_000 - small.Fee - 294),
            await PaymentAsync(wallet, 900_000 - small.Fee - 293)
        );
        Assert.Equal((2, 1), (barely.Psbt.Outputs.Length, changeless.Psbt.Outputs.Length));
        Assert.Equal(small.Fee + 294, FeeBump.SpeedUp(wallet.Account, barely.Psbt, Rate).Value.Fee);
        Assert.Equal(RefusalCode.ChainFunds, FeeBump.SpeedUp(wallet.Account, changeless.Psbt, Rate).Refusal?.Code);

        await _client.PrepareAsync(wallet.Account, [new(Stranger, 329)], Rate).Refused(RefusalCode.InputMalformed, "dust");
        await _client
            .PrepareAsync(wallet.Account, [new(Stranger, ulong.MaxValue), new(Stranger, 1000)], Rate)
            .Refused(RefusalCode.InputMalformed);
        await _client
            .PrepareAsync(wallet.Account, [new(Stranger, 1_220_000)], Rate)
            .Refused(RefusalCode.ChainFunds, "can spend 0.0122 BTC");
        await _client.PrepareSweepAsync(wallet.Account, Stranger, FeeRate.PerVByte(501)).Refused(RefusalCode.ChainFee);
        await SendAsync(
            Sign(wallet, await _client.PrepareSweepAsync(wallet.Account, Stranger, new FeeRate(1)).Value()),
            SendVerdict.Underpriced
        );

        // At this rate the smallest coin costs more than it brings.
        await SendAsync(Sign(wallet, await _client.PrepareSweepAsync(wallet.Account, Stranger, FeeRate.PerVByte(400)).Value()));
        Assert.Equal(20_000UL, Assert.Single(await _client.UnspentAsync(wallet.Account).Value()).Amount);
    }

    [Fact]
    public async Task A_node_that_lies_about_coins_and_fees_is_caught_alone_and_outvoted_among_three()
    {
        using var wallet = await FundedAsync(5, 600_000);
        var (coins, rate) = (await _client.UnspentAsync(wallet.Account).Value(), await _client.FeeRateAsync().Value());
        await using NodeProxy liar = await NodeProxy.StartAsync(faucet.Node.Url),
            second = await NodeProxy.StartAsync(faucet.Node.Url),
            third = await NodeProxy.StartAsync(faucet.Node.Url);
        liar.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = 0.5m });
        liar.Lie("listunspent", unspent =>
        {
            unspent![0]!["amount"] = 0.002m;
            unspent.AsArray().Add(unspent[0]!.DeepClone());
            return unspent;
        });

        using BitcoinChain alone = new(faucet.Settings(liar)),
            three = new(faucet.Settings(liar, second, third));
        await alone.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], Rate).Refused(RefusalCode.ChainProof);
        await alone.FeeRateAsync().Refused(RefusalCode.ChainFee, "50000 sat/vB");
        Assert.Equal(coins, await three.UnspentAsync(wallet.Account).Value());

        third.IsDown = true;
        liar.Lie("gettransaction", known =>
        {
            known!["confirmations"] = 100;
            return known;
        });
        Assert.Equal(rate, await three.FeeRateAsync().Value());
        Assert.Empty(await three.UnspentAsync(wallet.Account).Value());
        Assert.Equal(TransactionStage.Included, (await three.StatusAsync(wallet.Account, coins[0].Outpoint.Transaction).Value()).Stage);
    }

    [Fact]
    public async Task A_wallet_is_loaded_again_and_says_nothing_while_it_searches()
    {
        using var wallet = await FundedAsync(6, 600_000);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        using var client = new BitcoinChain(faucet.Settings(node));
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => client.UnspentAsync(wallet.Account).Value()));
        await faucet.Node.CallAsync(
            "",
            "unloadwallet",
            (await faucet.Node.CallAsync("", "listwallets")).EnumerateArray().Last().GetString()
        );

        node.Lie("getwalletinfo", _ => JsonNode.Parse("""{ "scanning": { "duration": 60, "progress": 0.25 } }"""));
        await client.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainUnavailable, "25 % done");
        node.Reset();
        Assert.Single(await client.UnspentAsync(wallet.Account).Value());
        Assert.Equal(0, node.CountOf(RegtestNode.ImportMethod));
    }

    [Fact]
    public async Task A_descriptor_wallet_gets_descriptors_that_reach_the_last_address()
    {
        using var wallet = new TestWallet(7, coin: 1);
        await faucet.FundAsync(wallet.Script(1, 3), 600_000);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);

        if (!RegtestNode.IsCurrent)
            ImitateDescriptors();
        using BitcoinChain client = new(faucet.Settings(node)),
            later = new(faucet.Settings(node));
        Assert.Equal(3U, Assert.Single(await client.UnspentAsync(wallet.Account).Value()).Index);
        var imports = node.CountOf("importdescriptors");
        Assert.Single(await later.UnspentAsync(wallet.Account).Value());
        Assert.Equal(imports, node.CountOf("importdescriptors"));

        // litecoind is built without descriptor wallets, but its importmulti takes the same requests.
        void ImitateDescriptors()
        {
            node.Lie("getwalletinfo", _ => new JsonObject { ["descriptors"] = true, ["scanning"] = false });
            var imported = new JsonArray();
            node.On("listdescriptors", call => call.AnswerAsync(new JsonObject { ["descriptors"] = imported.DeepClone() }));
            node.On("importdescriptors", call =>
            {
                foreach (var import in call.Parameters[0]!.AsArray())
                    imported.Add(import!.DeepClone());
                call.Parameters.Root["method"] = "importmulti";
                return call.PassAsync();
            });
        }
    }

    [Fact]
    public async Task Another_network_and_a_missing_login_are_named()
    {
        faucet.Node.Need();
        var (main, anonymous) = (faucet.Settings(), faucet.Settings());
        (main.Network, anonymous.Nodes[0].CredentialsFile) = (BitcoinNetwork.Mainnet, null);
        using BitcoinChain onMain = new(main),
            withoutLogin = new(anonymous);
        using var ofMain = new TestWallet(8);
        await onMain.HeightAsync().Refused(RefusalCode.ChainMismatch, "it is on regtest");
        await withoutLogin.HeightAsync().Refused(RefusalCode.ChainUnavailable, "credentials");
        await _client.UnspentAsync(ofMain.Account).Refused(RefusalCode.ChainMismatch);
    }

    [Fact]
    public async Task Unreadable_credentials_are_named_without_their_path()
    {
        faucet.Node.Need();
        var settings = faucet.Settings();
        settings.Nodes[0].CredentialsFile += ".missing";
        using var chain = new BitcoinChain(settings);
        await chain.HeightAsync().Refused(RefusalCode.ChainUnavailable, "its CredentialsFile can't be read");
    }

    private static IEnumerable<Outpoint> Inputs(PreparedPsbt prepared) => prepared.Psbt.Transaction.Inputs.Select(input => input.Spends);

    private async Task<TestWallet> FundedAsync(byte seed, params ulong[] coins)
    {
        var wallet = new TestWallet(seed, coin: 1);
        await faucet.FundAsync(wallet.Script(0, 0), coins);
        return wallet;
    }

    private Task<PreparedPsbt> PaymentAsync(TestWallet wallet, ulong satoshi) =>
        _client.PrepareAsync(wallet.Account, [new(Stranger, satoshi)], Rate).Value();

    private async Task<TransactionStage> StageAsync(TestWallet wallet, BitcoinTransaction signed) =>
        (await _client.StatusAsync(wallet.Account, signed.Id).Value()).Stage;

    private async Task SendAsync(BitcoinTransaction signed, SendVerdict expected = SendVerdict.Accepted)
    {
        var answer = await _client.SendAsync(signed);
        Assert.True(answer.Verdict == expected, answer.ToString());
    }
}
