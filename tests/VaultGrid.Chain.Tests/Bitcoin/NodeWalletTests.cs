using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>Accounts' wallets on a node that is busy, restarts, or stands behind a gateway.</summary>
public sealed class NodeWalletTests(BitcoinFaucet faucet) : IClassFixture<BitcoinFaucet>
{
    [Fact]
    public async Task An_examination_names_each_method_that_a_whitelist_lacks_and_makes_no_wallet()
    {
        faucet.Node.Need();
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        var settings = faucet.Settings(node);
        settings.Retries = 0;
        using var client = new BitcoinChain(settings, new ManualTime());
        var wallets = new List<string>();
        node.Lie("listwallets", listed =>
        {
            wallets.Add($"{listed}");
            return listed;
        });
        var sound = await client.ExamineAsync();
        Assert.Equal(Fitness.Ok, sound.Fitness);

        // A node with descriptors is asked for their methods, and litecoind lacks one.
        node.Lie("getnetworkinfo", _ => new JsonObject { ["version"] = 300_000 });
        var newer = (await client.ExamineAsync()).Nodes[0].Findings;
        var lacking = newer.Where(finding => finding.Fitness != Fitness.Ok).Select(finding => finding.Need.Method);
        Assert.Equal(RegtestNode.IsCurrent ? [] : ["listdescriptors"], lacking);
        Assert.Equal(wallets[0], wallets[1]);

        // Without the first method, a node isn't examined.
        foreach (var needs in sound.Nodes[0].Findings.Skip(1).Select(finding => finding.Need).GroupBy(need => need.Method))
        {
            node.Reset();
            node.Forbid(needs.Key);
            var found = await client.ExamineAsync();
            var blamed = found.Nodes[0].Findings.Where(finding => finding.Detail == $"it doesn't allow {needs.Key} (HTTP 403)");
            Assert.Equal(needs, blamed.Select(finding => finding.Need));
            Assert.Equal(needs.Any(need => need.Weight == NeedWeight.Required), found.Fitness == Fitness.Failed);
        }
    }

    [Fact]
    public async Task Accounts_that_are_opened_at_once_are_searched_one_at_a_time()
    {
        using var open = await FundedAsync(1);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        using var client = new BitcoinChain(faucet.Settings(node));
        await client.UnspentAsync(open.Account).Value();

        // So new a node needs no reload of each wallet, which would only take time here.
        node.Lie("getnetworkinfo", _ => new JsonObject { ["version"] = 240_000 });
        var (arrived, release) = (NewSignal(), NewSignal());
        var (running, most) = (0, 0);
        node.On(RegtestNode.ImportMethod, async call =>
        {
            most = Math.Max(most, Interlocked.Increment(ref running));
            arrived.TrySetResult();
            await release.Task;
            var answer = await call.AskNodeAsync();
            Interlocked.Decrement(ref running);
            await call.AnswerAsync(answer["result"]!.DeepClone());
        });
        var wallets = Enumerable.Range(100, 24).Select(seed => new TestWallet((byte)seed, coin: 1)).ToList();
        var opened = Task.WhenAll(wallets.Select(wallet => client.UnspentAsync(wallet.Account).Value()));

        await arrived.Task;
        Assert.Single(await client.UnspentAsync(open.Account).Value());
        release.SetResult();
        Assert.All(await opened, Assert.Empty);
        Assert.Equal(1, most);
        Assert.Equal(RegtestNode.IsCurrent ? 0 : 1, node.CountOf("unloadwallet"));
        wallets.ForEach(wallet => wallet.Dispose());
    }

    [Fact]
    public async Task A_search_that_broke_off_is_repeated_by_the_next_client()
    {
        using var wallet = await FundedAsync(2);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        node.On(RegtestNode.ImportMethod, async call =>
        {
            // The node imports all, and has no block to search.
            foreach (var import in call.Parameters[0]!.AsArray())
                import!["timestamp"] = DateTimeOffset.UtcNow.AddDays(1).ToUnixTimeSeconds();
            await call.AskNodeAsync();
            call.Http.Abort();
        });
        using BitcoinChain first = new(faucet.Settings(node)),
            next = new(faucet.Settings());
        await first.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainUnavailable);
        Assert.Single(await next.UnspentAsync(wallet.Account).Value());
    }

    [Fact]
    public async Task A_search_whose_call_a_gateway_cuts_is_waited_for_and_not_repeated()
    {
        using var wallet = await FundedAsync(3);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        node.On(RegtestNode.ImportMethod, async call =>
        {
            await call.AskNodeAsync();
            node.Lie("getwalletinfo", _ => JsonNode.Parse("""{ "scanning": { "duration": 60, "progress": 0.5 } }"""));
            call.Http.Abort();
        });
        using var client = new BitcoinChain(faucet.Settings(node));
        await client.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainUnavailable, "50 % done");

        node.Reset();
        var times = new List<string>();
        node.On(RegtestNode.ImportMethod, call =>
        {
            times.Add(call.Parameters[0]![0]!["timestamp"]!.ToString());
            return call.PassAsync();
        });
        Assert.Single(await client.UnspentAsync(wallet.Account).Value());
        Assert.Equal(["now"], times);
    }

    [Fact]
    public async Task A_wallet_of_an_earlier_version_keeps_its_name_and_is_not_searched_again()
    {
        Assert.SkipWhen(RegtestNode.IsCurrent, "earlier versions made such wallets only on nodes without descriptors");
        using var wallet = await FundedAsync(4);
        const string Name = "vaultgrid-7cb43de59e176604af5ecc8634167aac";
        await faucet.Node.CallAsync("", "createwallet", Name, true, true);
        var script = Convert.ToHexString(wallet.Script(0, 0).Bytes.Span);
        var import = new JsonObject
        {
            ["scriptPubKey"] = script,
            ["timestamp"] = 0,
            ["watchonly"] = true,
            ["label"] = "vaultgrid",
        };
        await faucet.Node.CallAsync(Name, "importmulti", new JsonArray(import));

        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        using var client = new BitcoinChain(faucet.Settings(node));
        Assert.Single(await client.UnspentAsync(wallet.Account.WithMasterFingerprint(wallet.Fingerprint)).Value());
        Assert.Equal((0, 0), (node.CountOf("createwallet"), node.CountOf("importmulti")));
    }

    [Fact]
    public async Task A_spend_that_pays_only_change_is_among_the_accounts_spends()
    {
        using var wallet = await FundedAsync(7);
        using var client = new BitcoinChain(faucet.Settings());
        var signed = Sign(wallet, await client.PrepareSweepAsync(wallet.Account, wallet.Script(1, 0), Rate).Value());
        await client.SendAsync(signed);

        Assert.Equal(signed.Id, Assert.Single(await client.SpendsAsync(wallet.Account, afterBlock: null).Value()).Id);
    }

    [Fact]
    public async Task A_payment_is_followed_without_getmempoolentry_and_a_needed_method_is_named()
    {
        using var wallet = await FundedAsync(5);
        await using var node = await NodeProxy.StartAsync(faucet.Node.Url);
        using var client = new BitcoinChain(faucet.Settings(node));
        var signed = Sign(wallet, await client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], Rate).Value());
        node.Forbid("getmempoolentry");
        node.Forbid("listunspent");

        Assert.Equal(TransactionStage.Unknown, (await client.StatusAsync(wallet.Account, signed.Id).Value()).Stage);
        await client.SendAsync(signed);
        Assert.Equal(TransactionStage.Pending, (await client.StatusAsync(wallet.Account, signed.Id).Value()).Stage);
        await client.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainRefused, "doesn't allow listunspent");
    }

    [Fact]
    public async Task A_node_that_has_headers_without_their_blocks_gives_no_balance()
    {
        using var wallet = await FundedAsync(6);
        await using var behind = new RegtestNode();
        await behind.InitializeAsync();
        for (var height = 1; height <= 5; height++)
        {
            var hash = (await faucet.Node.CallAsync("", "getblockhash", height)).GetString();
            await behind.CallAsync("", "submitheader", (await faucet.Node.CallAsync("", "getblockheader", hash, false)).GetString());
        }

        var settings = faucet.Settings();
        var syncing = new NodeSettings { Url = behind.Url, CredentialsFile = behind.CookieFile };
        (settings.Nodes, settings.Quorum) = ([syncing, .. settings.Nodes], 1);
        using var both = new BitcoinChain(settings);
        using var alone = new BitcoinChain(
            new ChainSettings
            {
                Network = settings.Network,
                Nodes = [syncing],
                Timeout = settings.Timeout,
            }
        );
        Assert.Single(await both.UnspentAsync(wallet.Account).Value());
        await alone.UnspentAsync(wallet.Account).Refused(RefusalCode.ChainUnavailable, "at block 0 of 5");
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task<TestWallet> FundedAsync(byte seed)
    {
        var wallet = new TestWallet(seed, coin: 1);
        await faucet.FundAsync(wallet.Script(0, 0), 600_000);
        return wallet;
    }
}
