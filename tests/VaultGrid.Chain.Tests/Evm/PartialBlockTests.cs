using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

/// <summary>Blocks of which nodes leave something out, or give it twice.</summary>
public sealed class PartialBlockTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Block = "eth_getBlockByNumber",
        Receipts = "eth_getBlockReceipts",
        Traces = "debug_traceBlockByHash";

    public static TheoryData<string, int> Items =>
        [.. from method in new[] { Block, Receipts, Traces } from place in Enumerable.Range(0, 3) select (method, place)];

    [Theory, MemberData(nameof(Items))]
    public async Task A_missing_item_is_named_and_spoils_no_other_transaction(string method, int place)
    {
        var (client, block, hashes) = await MintsAsync(3);
        Change(Nodes[0], method, items => items.RemoveAt(place));

        var read = await client.ReadActivityAsync(block, isThorough: false).Value();

        Assert.Equal(
            method switch
            {
                Block => BlockPart.Transactions,
                Receipts => BlockPart.Receipts,
                _ => BlockPart.Traces,
            },
            read.Unread?.Part
        );
        Assert.Equal(method == Block ? [] : [hashes[place]], read.Unread!.Transactions);
        Assert.Equal(hashes.Where((_, at) => method != Receipts || at != place).Order(), MintedIn(read).Order());
        Assert.Equal(method == Block, (await client.ReadActivityAsync(block, isThorough: true).Value()).LacksTraces);
    }

    [Theory, MemberData(nameof(Items))]
    public async Task A_doubled_item_counts_once(string method, int place)
    {
        var (client, block, _) = await MintsAsync(3);
        var honest = await client.ReadActivityAsync(block, isThorough: false).Value();
        Change(Nodes[0], method, items => items.Insert(place, items[place]!.DeepClone()));

        var read = await client.ReadActivityAsync(block, isThorough: false).Value();

        Assert.Null(read.Unread);
        Assert.False(read.MayLackLogs);
        Assert.Equal(honest.Transfers, read.Transfers);
    }

    [Theory, InlineData(0, true), InlineData(1, true), InlineData(2, true), InlineData(1, false)]
    public async Task A_receipt_with_a_log_too_few_or_too_many_is_not_believed(int place, bool isDropped)
    {
        var (client, block, hashes) = await MintsAsync(3);
        Change(Nodes[0], Receipts, receipts =>
        {
            var logs = receipts[place]!["logs"]!.AsArray();
            if (isDropped)
                logs.Clear();
            else
                logs.Add(logs[0]!.DeepClone());
        });

        Nodes[0]
            .On("eth_getTransactionReceipt", call =>
                (string?)call.Parameters[0] == hashes[place] ? call.AnswerAsync(null) : call.PassAsync()
            );

        var read = await client.ReadActivityAsync(block, isThorough: false).Value();

        Assert.Equal([hashes[place]], read.Unread?.Transactions);
        Assert.Equal(hashes.Where((_, at) => at != place), MintedIn(read));
    }

    [Fact]
    public async Task Nodes_that_each_lack_another_receipt_make_up_the_block_together()
    {
        var (client, block, hashes) = await MintsAsync(3, nodes: 3);
        foreach (var (place, node) in Nodes.Index())
            Change(node, Receipts, receipts => receipts.RemoveAt(place));

        var read = await client.ReadActivityAsync(block, isThorough: false).Value();

        Assert.Null(read.Unread);
        Assert.Equal(hashes, MintedIn(read));
    }

    [Fact]
    public async Task Traces_without_hashes_are_not_shifted_by_a_missing_one()
    {
        var (client, block, hashes) = await MintsAsync(2);
        Change(Nodes[0], Traces, traces =>
        {
            traces.RemoveAt(0);
            traces[0]!.AsObject().Remove("txHash");
        });

        Assert.Equal(hashes, (await client.ReadActivityAsync(block, isThorough: false).Value()).Unread?.Transactions);
    }

    // The index 128 is the first of two bytes, which gives the trie an extension.
    [Theory, InlineData(1), InlineData(3), InlineData(131)]
    public async Task Where_a_header_counts_other_gas_its_root_shows_whether_all_transactions_are_there(int count)
    {
        var (client, block, _) = await MintsAsync(count);
        var drops = false;
        Nodes[0]
            .Lie(Block, json =>
            {
                json!["gasUsed"] = "0x1";
                if (drops)
                    json["transactions"]!.AsArray().RemoveAt(count - 1);
                return json;
            });

        Assert.False((await client.UntracedActivityAsync(block).Value()).LacksReceipts);
        drops = true;
        Assert.Equal(BlockPart.Transactions, (await client.UntracedActivityAsync(block).Value()).Unread?.Part);
    }

    [Fact]
    public async Task Balances_are_asked_one_by_one_where_no_creation_code_runs()
    {
        var (client, block) = (await ThroughAsync(1), (await MinedAsync(await PaymentAsync())).BlockHash.ToString());
        var together = await client.BalancesAsync([Payee, Payer], block).Value();
        Nodes[0].Fail("eth_call", 3, "Failed to serialize transaction: toAddressIsNull");

        Assert.Equal(together, await client.BalancesAsync([Payee, Payer], block).Value());
        Assert.Equal(1000ul, together[0]);
    }

    private static void Change(NodeProxy node, string method, Action<JsonArray> change) => node.Lie(method, json =>
        {
            change((method == Block ? json!["transactions"] : json)!.AsArray());
            return json;
        });

    private static IEnumerable<string?> MintedIn(BlockActivity block) =>
        block.Transfers.Where(transfer => transfer.Contract is not null).Select(transfer => transfer.Transaction);

    // One block of transactions with a log each, in three formats.
    private async Task<(EvmChain Client, ulong Block, List<string> Hashes)> MintsAsync(int count, int nodes = 1)
    {
        var (token, sender) = (await Local.DeployTokenAsync("USDC", 6), (await Local.CallAsync("eth_accounts"))[1].GetString());
        await Local.AutomineAsync(false);
        var (hashes, nonce) = (
            new List<string>(),
            Convert.ToUInt64((await Local.CallAsync("eth_getTransactionCount", sender, "latest")).GetString(), 16)
        );
        for (var place = 0; place < count; place++)
        {
            var call = new EvmCall(token.Contract, Abi.Call(new AbiFunction("mint(address,uint256)"), Payee, 1UL)).ToJson();
            (call["from"], call["gas"], call["nonce"]) = (sender, "0x20000", $"0x{nonce + (ulong)place:x}");

            // At one price, anvil keeps their order.
            foreach (var price in place % 3 == 0 ? (string[])["maxFeePerGas", "maxPriorityFeePerGas"] : ["gasPrice"])
                call[price] = "0x174876e800";
            if (place % 3 != 1)
                call["accessList"] = JsonNode.Parse($$"""[{"address":"{{Payee}}","storageKeys":["0x{{1:x64}}"]}]""");
            hashes.Add((await Local.CallAsync("eth_sendTransaction", call)).GetString()!);
        }

        await Local.MineAsync();
        return (await ThroughAsync(nodes), await Client.HeightAsync().Value(), hashes);
    }
}
