using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>Coins whose previous transactions fill a PSBT, and more coins than a transaction holds.</summary>
public sealed class CoinSizeTests(BitcoinFaucet faucet) : IClassFixture<BitcoinFaucet>, IDisposable
{
    private static readonly SpendingTerms Terms = new(Rate) { MaxPsbtLength = 64 * 1024 };

    private readonly BitcoinChain _client = new(faucet.Settings());

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task A_sweep_takes_the_coins_that_fit_and_names_the_others()
    {
        using var wallet = await FundedAsync(1, [.. Enumerable.Repeat((100_000UL, 19_000), 5), (50_000, 0)]);
        var first = await _client.PrepareSweepAsync(wallet.Account, Stranger, Terms).Value();
        Assert.Equal((4, 2), (first.Psbt.Inputs.Length, first.Left.Count));
        Assert.InRange(first.Psbt.ToBytes().Length, 3 * 19_000, Terms.MaxPsbtLength);
        Assert.True((await _client.SendAsync(Sign(wallet, first))).IsAccepted);

        var second = await _client.PrepareSweepAsync(wallet.Account, Stranger, Terms).Value();
        Assert.Equal((2, 0), (second.Psbt.Inputs.Length, second.Left.Count));
    }

    [Fact]
    public async Task A_payment_takes_smaller_coins_where_the_larger_do_not_fit()
    {
        using var wallet = await FundedAsync(2, [(150_000, 70_000), (100_000, 40_000), (100_000, 40_000), (70_000, 0), (70_000, 0)]);
        Assert.Equal([70_000, 70_000], AmountsOf(await PayAsync(wallet, 120_000).Value()));
        Assert.Equal([70_000, 70_000, 100_000], AmountsOf(await PayAsync(wallet, 200_000).Value()));
        await PayAsync(wallet, 300_000).Refused(RefusalCode.InputTooLarge, "only 3 coins with 0.0024 BTC fit");
        await PayAsync(wallet, 500_000).Refused(RefusalCode.ChainFunds);
    }

    [Fact]
    public async Task A_coin_that_fits_into_no_psbt_is_refused_with_the_cause()
    {
        using var wallet = await FundedAsync(3, [(100_000, 70_000)]);
        await _client.PrepareSweepAsync(wallet.Account, Stranger, Terms).Refused(RefusalCode.InputTooLarge, "no coin fits");
    }

    [Fact]
    public async Task Taproot_coins_are_bounded_by_the_standard_weight_alone()
    {
        using var wallet = new TestWallet(4, BitcoinAccountType.P2tr, coin: 1);
        await faucet.MineTransactionsAsync([Enumerable.Repeat(new TransactionOutput(10_000, wallet.Script(0, 0).Bytes), 1750)]);
        var sweep = await _client.PrepareSweepAsync(wallet.Account, Stranger, Rate).Value();

        // The marker, and a signature of 64 bytes behind two lengths for each input.
        var weight = sweep.Psbt.Transaction.Weight + 2 + (66 * sweep.Psbt.Inputs.Length);
        Assert.InRange(weight, BitcoinTransaction.MostStandardWeight - 500, BitcoinTransaction.MostStandardWeight);
        Assert.Equal(1750, sweep.Psbt.Inputs.Length + sweep.Left.Count);
    }

    [Theory]
    [InlineData(BitcoinAccountType.P2shP2wpkh), InlineData(BitcoinAccountType.P2wpkh), InlineData(BitcoinAccountType.P2tr)]
    public async Task Inputs_and_change_name_the_master_fingerprint(BitcoinAccountType type)
    {
        using var wallet = new TestWallet(5, type, coin: 1);
        await faucet.FundAsync(wallet.Script(0, 1), 600_000);
        var account = wallet.Account.WithMasterFingerprint(wallet.Fingerprint);
        var anonymous = await _client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], Rate).Value();
        var named = await _client.PrepareAsync(account, [new(Stranger, 100_000)], Rate).Value();

        foreach (var psbt in new[] { named.Psbt, FeeBump.SpeedUp(account, anonymous.Psbt, Rate).Value.Psbt })
        {
            var origins = psbt.Inputs[0]
                .Keys.Concat(psbt.Outputs.SelectMany(output => output.Keys))
                .Select(key => (key.Fingerprint, key.Path));
            Assert.Equal(
                [(wallet.Fingerprint, account.Path.Child(0).Child(1)), (wallet.Fingerprint, account.Path.Child(1).Child(0))],
                origins
            );
        }
    }

    private static ulong[] AmountsOf(PreparedPsbt prepared) =>
        [.. prepared.Psbt.Inputs.Select(input => input.Spent.Value.Output.Amount).Order()];

    private Task<Outcome<PreparedPsbt>> PayAsync(TestWallet wallet, ulong amount) =>
        _client.PrepareAsync(wallet.Account, [new(Stranger, amount)], Terms);

    private async Task<TestWallet> FundedAsync(byte seed, (ulong Amount, int Padding)[] coins)
    {
        var wallet = new TestWallet(seed, coin: 1);
        await faucet.MineTransactionsAsync(
            coins.Select(coin => new[] { new(coin.Amount, wallet.Script(0, 0).Bytes), Padding(coin.Padding) })
        );
        return wallet;
    }
}
