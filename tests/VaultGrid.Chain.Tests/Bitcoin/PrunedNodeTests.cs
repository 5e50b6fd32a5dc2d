using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>A node that has restarted, and then deleted its first file of blocks.</summary>
public sealed class PrunedNodeTests(PrunedNodeTests.History history) : IClassFixture<PrunedNodeTests.History>
{
    [Fact]
    public async Task An_account_that_was_watched_before_the_restart_spends_its_old_coin()
    {
        history.Faucet.Node.Need();
        using var wallet = History.Wallet(History.Watched);
        var sweep = await history.Client.PrepareSweepAsync(wallet.Account, Stranger, Rate).Value();
        Assert.True((await history.Client.SendAsync(Sign(wallet, sweep))).IsAccepted);
    }

    [Theory]
    [InlineData(History.New), InlineData(History.Unloaded)]
    public async Task An_account_without_coins_in_pruned_blocks_opens(byte seed)
    {
        using var wallet = History.Wallet(seed);
        await history.Faucet.FundAsync(wallet.Script(0, 0), 600_000);
        Assert.Single(await history.Client.UnspentAsync(wallet.Account).Value());
    }

    [Fact]
    public async Task An_account_with_a_coin_in_a_pruned_block_gives_no_balance_until_it_is_imported()
    {
        history.Faucet.Node.Need();
        using var wallet = History.Wallet(History.Old);
        using var restarted = new BitcoinChain(history.Faucet.Settings());
        foreach (var client in new[] { history.Client, history.Client, restarted })
            await client.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainRefused, "lacks the blocks with 0.006 BTC");

        var named = (await restarted.UnspentAsync(wallet.Account))
            .Refusal!.Detail.Split(' ')
            .Single(word => word.StartsWith("vaultgrid-", StringComparison.Ordinal));
        await history.Faucet.Node.CallAsync(named, "importprunedfunds", history.OldCoin.Transaction, history.OldCoin.Proof);
        Assert.Single(await restarted.UnspentAsync(wallet.Account).Value());
    }

    public sealed class History : IAsyncLifetime
    {
        public const byte Watched = 1,
            Unloaded = 2,
            Old = 3,
            New = 4;

        // Nodes delete whole files of 128 MiB, only on a chain of 1,000 blocks, and none of the last 288 blocks.
        private const int FullBlocks = 136,
            FullBlock = 990_000,
            LaterBlocks = 700;

        public History() => Client = new BitcoinChain(Faucet.Settings());

        public BitcoinFaucet Faucet { get; } = new() { Node = new() { Options = ["-prune=1"] } };

        public BitcoinChain Client { get; }

        public (string Transaction, string Proof) OldCoin { get; private set; }

        public async ValueTask InitializeAsync()
        {
            await Faucet.InitializeAsync();
            if (!Faucet.Node.IsInstalled)
                return;
            using TestWallet watched = Wallet(Watched),
                unloaded = Wallet(Unloaded),
                old = Wallet(Old);
            await Faucet.FundAsync(watched.Script(0, 0), 600_000);
            await Faucet.FundAsync(old.Script(0, 0), 600_000);
            var block = await CallAsync("getblock", (await CallAsync("getbestblockhash")).GetString(), 2);
            var funding = block.GetProperty("tx")[1];
            var proof = await CallAsync("gettxoutproof", new JsonArray(funding.GetProperty("txid").GetString()));
            OldCoin = (funding.GetProperty("hex").GetString()!, proof.GetString()!);

            // The second wallet is left as an earlier version left all: not loaded when the node starts.
            await Client.UnspentAsync(watched.Account).Value();
            await Client.UnspentAsync(unloaded.Account).Value();
            await CallAsync("unloadwallet", (await CallAsync("listwallets")).EnumerateArray().Last().GetString(), false);
            await Faucet.Node.RestartAsync();

            await Faucet.MineTransactionsAsync(Enumerable.Repeat(new[] { Padding(FullBlock) }, FullBlocks));
            await Faucet.MineAsync(LaterBlocks);
            await CallAsync("pruneblockchain", 600);
            Assert.True((await CallAsync("getblockchaininfo")).GetProperty("pruneheight").GetInt32() > 200);
        }

        public ValueTask DisposeAsync()
        {
            Client.Dispose();
            return Faucet.DisposeAsync();
        }

        internal static TestWallet Wallet(byte seed) => new(seed, coin: 1);

        private Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters) => Faucet.Node.CallAsync("", method, parameters);
    }
}
