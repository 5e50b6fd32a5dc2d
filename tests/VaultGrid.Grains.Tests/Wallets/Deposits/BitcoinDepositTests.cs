using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Deposits on Bitcoin, from a node's blocks alone.</summary>
public sealed class BitcoinDepositTests(WalletSite site) : DepositTests(site)
{
    private const ulong Bitcoin = BitcoinAmount.SatoshiPerBitcoin;

    [Theory]
    [InlineData("m/84'/1'/1'")]
    [InlineData("m/86'/1'/1'")]
    public async Task Each_output_is_a_deposit_whose_transaction_is_kept(string path)
    {
        var account = await OpenAsync(path);
        var alice = await AddressAsync(account, "alice");

        await Site.Bitcoin.FundAsync(ScriptOf(alice.Address), Bitcoin / 2, Bitcoin / 2);
        await UntilAsync(account, Seen, Seen);
        var deposits = await SettleAsync(account);

        Assert.Equal([("alice", "0.5", Final), ("alice", "0.5", Final)], deposits.Select(one => (one.Reference, one.Amount, one.State)));
        var source = BitcoinTransaction
            .Parse(await Store.FindTransactionAsync(account.Status.Chain, deposits[0].Hash!, Cancellation))
            .Value;
        Assert.Equal(deposits[0].Hash, source.Id.ToString());
        Assert.All(source.Inputs, input => Assert.Empty(input.Witness));
    }

    [Fact, OnLoop]
    public async Task A_shared_key_gives_out_addresses_below_its_account()
    {
        Site.Bitcoin.Need();
        var policy = Site.Policy("frost", mark: "") with { Algorithms = [SigningAlgorithm.BitcoinTransaction] };
        var request = Site.Site.GenerateShared("frost", KeyKind.Taproot).Request;
        await Site.Site.DoAsync(request with { FirstPolicy = policy.Hash(), Clusters = ClusterSet.Of(1, 2) }, policy.ToUtf8());
        var account = await Site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", KeyId = policy.KeyId, Path = null });

        var alice = await AddressAsync(account, "alice");

        var index = DepositPaths.IndexOf(account.Status.Address, "alice", attempt: 0);
        var key = ExtendedPublicKey.Parse(account.Status.ExtendedPublicKey).Value.Derive(0, index).Value.PublicKey;
        Assert.Equal(($"m/86/1/0/0/{index}", LockingScript.P2tr(key)), (alice.Path, ScriptOf(alice.Address)));
    }

    [Fact, OnLoop]
    public async Task Change_is_no_deposit_even_of_coins_from_before_the_watch()
    {
        var account = await OpenAsync("m/84'/1'/2'");
        await Site.Bitcoin.FundAsync(ScriptOf(account.Status.Address), Bitcoin);
        await Site.Bitcoin.MineAsync(1);
        await AddressAsync(await OpenAsync("m/84'/1'/3'"), "keeps-the-watcher-running");
        await SettleAsync(account);
        Assert.Null((await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation)).Refusal);

        await account.PayAsync(account.Order("first", "0.25"), PaymentStates.Final);
        await account.PayAsync(account.Order("second", "0.25"), PaymentStates.Final);

        Assert.Empty(await SettleAsync(account));
        var movements = await Store.ListMovementsAsync(account.Name, 0, ulong.MaxValue, Cancellation);
        Assert.Equal([MovementKind.Internal, MovementKind.Internal, MovementKind.Outgoing], movements.Select(movement => movement.Kind));
        Assert.Equal([movements[2].Block.Number, null], movements.Take(2).Select(coin => coin.SpentIn));
        var balance = decimal.Parse((await account.BalancesAsync())[0].Amount, System.Globalization.CultureInfo.InvariantCulture);
        Assert.Equal(balance * Bitcoin, await NetAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_lost_block_takes_back_its_deposit_and_its_spend()
    {
        var account = await OpenAsync("m/84'/1'/4'");
        var alice = await AddressAsync(account, "alice");
        await Site.Bitcoin.FundAsync(ScriptOf(account.Status.Address), Bitcoin);
        await SettleAsync(account);
        await account.PayAsync(account.Order("to-alice", "0.25") with { To = alice.Address }, PaymentStates.Sent);
        await Site.Bitcoin.MineAsync(1);
        var seen = (await UntilAsync(account, Final, Seen))[1];

        await Site.Bitcoin.CallAsync("invalidateblock", seen.BlockHash);
        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray());
        await UntilAsync(account, Final, Lost);
        Assert.Equal(Bitcoin, await NetAsync(account));
        Assert.Null((await Store.ListMovementsAsync(account.Name, 0, ulong.MaxValue, Cancellation))[0].SpentIn);

        await Site.Bitcoin.MineAsync(1);
        var again = (await SettleAsync(account))[1];
        Assert.Equal((seen.Id, Final, seen.Block + 1), (again.Id, again.State, again.Block));
    }

    [Fact]
    public async Task A_blocks_reward_is_final_only_when_it_can_be_spent()
    {
        var account = await OpenAsync("m/84'/1'/5'");
        var miner = await AddressAsync(account, "miner");

        await Site.Bitcoin.MineAsync(1, ScriptOf(miner.Address).Bytes);
        await Site.Bitcoin.MineAsync(99);
        Assert.Equal(Seen, Assert.Single(await SettleAsync(account)).State);

        Assert.Equal(Final, Assert.Single(await SettleAsync(account)).State);
    }

    [Fact, OnLoop]
    public async Task A_block_with_an_altered_amount_is_not_believed()
    {
        var account = await OpenAsync("m/84'/1'/6'");
        var alice = await AddressAsync(account, "alice");
        var script = Convert.ToHexStringLower(ScriptOf(alice.Address).Bytes.Span);
        Site.BitcoinNode.Lie("getblock", block =>
            block is JsonValue hex ? ((string)hex!).Replace($"0016{script}", $"0116{script}", StringComparison.Ordinal) : block
        );

        await Site.Bitcoin.FundAsync(ScriptOf(alice.Address), Bitcoin);
        await UntilWatchAsync(account, "it names the forgery", watch =>
            watch.Problem?.Contains("block's hash", StringComparison.Ordinal) is true
        );
        Site.BitcoinNode.Reset();

        Assert.Equal("1", Assert.Single(await SettleAsync(account)).Amount);
    }

    [Fact]
    public async Task A_rescan_finds_the_coins_of_pruned_blocks_among_the_unspent_outputs()
    {
        // As after a restore: the address is paid, and the watcher passes that block, before the reference is given out.
        var account = await OpenAsync("m/84'/1'/7'");
        await AddressAsync(account, "bob");
        var index = DepositPaths.IndexOf(account.Status.Address, "alice", attempt: 0);
        var script = LockingScript.P2wpkh(ExtendedPublicKey.Parse(account.Status.ExtendedPublicKey).Value.Derive(0, index).Value.PublicKey);
        await Site.Bitcoin.FundAsync(script, Bitcoin);
        var pruned = (await Site.Bitcoin.CallAsync("getblockcount")).GetInt64();
        var hash = (await Site.Bitcoin.CallAsync("getbestblockhash")).GetString();
        await Site.Bitcoin.FundAsync(script, 2 * Bitcoin);
        Assert.Empty(await SettleAsync(account));
        await AddressAsync(account, "alice");
        Site.BitcoinNode.On("getblock", call =>
            (string?)call.Parameters[0] == hash ? call.FailAsync(-1, "Block not available (pruned data)") : call.PassAsync()
        );
        Site.BitcoinNode.Lie("getblockchaininfo", info =>
        {
            info!["pruneheight"] = pruned + 1;
            return info;
        });

        var deposits = await RescanAsync(account, pruned);

        Assert.Equal([("alice", "1", Final), ("alice", "2", Final)], deposits.Select(one => (one.Reference, one.Amount, one.State)));
        Assert.Equal((pruned, hash), (deposits[0].Block, deposits[0].BlockHash));

        // A node that has the block adds no deposit, but the transaction that a sweep needs.
        Site.BitcoinNode.Reset();
        Assert.Equal(deposits, await RescanAsync(account, pruned));
        Assert.NotNull(await Store.FindTransactionAsync(account.Status.Chain, deposits[0].Hash!, Cancellation));
    }

    private static LockingScript ScriptOf(string address) => BitcoinAddress.Parse(address).Value.Script;

    private Task<TestAccount> OpenAsync(string path)
    {
        Site.Bitcoin.Need();
        return Site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = path });
    }
}
