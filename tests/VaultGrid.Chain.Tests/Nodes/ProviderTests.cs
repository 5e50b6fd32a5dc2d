using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

/// <summary>What a block moves, behind providers with limits, and in the answers that other chains' nodes give.</summary>
public sealed class ProviderTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Block = "eth_getBlockByNumber",
        Receipts = "eth_getBlockReceipts",
        Trace = "debug_traceBlockByHash";

    [Fact]
    public async Task Below_a_bootloader_a_payment_counts_once_and_a_reverted_call_not_at_all()
    {
        var (client, block) = (await ThroughAsync(1), await PaidBlockAsync());
        var (bootloader, contract) = ($"0x{0x8001:x40}", $"0x{0xc0de:x40}");
        var reverted = Frame($"{Payer}", contract, 0, Frame(contract, $"{Payee}", 7));
        reverted["revertReason"] = "Unknown revert reason";
        var sender = Frame(
            bootloader,
            $"{Payer}",
            0,
            Frame($"{Payer}", bootloader, 99),
            Frame($"{Payer}", $"{Payee}", 1000),
            reverted,
            Frame(contract, $"{Payee}", 5)
        );
        var top = Frame($"0x{0:x40}", bootloader, 1000, sender);
        Nodes[0].Lie(Trace, _ => new JsonArray(new JsonObject { ["result"] = top.DeepClone() }));

        var read = await client.ActivityAsync(block, mayLackTraces: false).Value();
        Assert.Equal(["1000", "5"], PaidIn(read));
        Assert.DoesNotContain(read.Transfers, transfer => transfer.To == bootloader);

        static JsonObject Frame(string from, string to, ulong wei, params JsonNode[] calls) =>
            new()
            {
                ["type"] = "call",
                ["from"] = from,
                ["to"] = to,
                ["value"] = $"0x{wei:x}",
                ["error"] = null,
                ["revertReason"] = null,
                ["calls"] = new JsonArray(calls),
            };
    }

    [Theory, InlineData(1, 2), InlineData(100, 1)]
    public async Task A_withdrawal_is_coin_only_where_validators_stake_the_coin(ulong chain, int transfers)
    {
        var (client, block) = (await ThroughAsync(1, settings => settings.ChainId = chain), await PaidBlockAsync());
        Nodes[0].Lie("eth_chainId", _ => $"0x{chain:x}");
        Nodes[0].Lie(Block, With("withdrawals", JsonNode.Parse($$"""[{"index":"0x9","address":"{{Payee}}","amount":"0x1"}]""")));
        Assert.Equal(transfers, PaidIn(await client.ActivityAsync(block, mayLackTraces: false).Value()).Count);
    }

    [Fact]
    public async Task A_block_without_its_transactions_is_not_believed()
    {
        var (client, block) = (await ThroughAsync(1), await PaidBlockAsync());
        Nodes[0].Lie(Block, With("transactions", new JsonArray()));
        await client.ActivityAsync(block, mayLackTraces: true).Refused(RefusalCode.ChainUnavailable, "fewer transactions than its header");
    }

    [Theory]
    [InlineData(Receipts, "limit exceeded")]
    [InlineData(Receipts, "Your app has exceeded its compute units per second capacity")]
    [InlineData(Trace, "Limit exceeded.")]
    [InlineData(Receipts, "You've exceeded the RPS limit available on the current plan.")]
    [InlineData(Receipts, "credits limited to 6000/sec")]
    [InlineData(Receipts, "daily limit exceeded")]
    [InlineData(Receipts, "Limit exceeded. Try again later")]
    [InlineData(Trace, "daily quota reached")]
    public async Task A_limit_on_calls_loses_no_trace_and_causes_no_further_call(string method, string words)
    {
        var (client, block) = (await ThroughAsync(1), await PaidBlockAsync());
        Nodes[0].Fail(method, -32005, words);
        await client.ActivityAsync(block, mayLackTraces: true).Refused(RefusalCode.ChainUnavailable, words);
        Assert.Equal(0, Nodes[0].CountOf("eth_getTransactionReceipt"));

        Nodes[0].Reset();
        Assert.False((await client.ActivityAsync(block, mayLackTraces: true).Value()).LacksTraces);
        Assert.Equal(0, Nodes[0].CountOf("eth_chainId"));
    }

    [Fact]
    public async Task Calls_come_further_apart_after_a_limit()
    {
        var time = new ManualTime(DateTimeOffset.UtcNow);
        var client = await ThroughAsync(1, settings => settings.Timeout = Patience, time);
        await client.HeightAsync().Value();
        Nodes[0].Fail("eth_blockNumber", -32005, "limit exceeded");
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "limit exceeded");
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "limit exceeded");
        Nodes[0].Reset();

        var next = client.HeightAsync();
        await Task.Delay(200);
        Assert.Equal(0, Nodes[0].CountOf("eth_blockNumber"));
        time.Advance(TimeSpan.FromSeconds(1));
        await next.Value().WaitAsync(Patience);
    }

    [Theory, InlineData(2, true), InlineData(33, false)]
    public async Task A_packed_answer_is_read_up_to_the_limit_of_its_unpacked_size(int mebibytes, bool isRead)
    {
        var client = await ThroughAsync(1);
        Nodes[0]
            .On("eth_blockNumber", async call =>
            {
                Assert.Contains("gzip", call.Http.Request.Headers.AcceptEncoding.ToString(), StringComparison.Ordinal);
                call.Http.Response.Headers.ContentEncoding = "gzip";
                await using var packed = new GZipStream(call.Http.Response.Body, CompressionLevel.Fastest, leaveOpen: true);
                await packed.WriteAsync(Encoding.ASCII.GetBytes("""{"id":1,"result":"0x7"}""".PadLeft(mebibytes << 20)));
            });
        if (isRead)
            Assert.Equal(7ul, await client.HeightAsync().Value());
        else
            await client.HeightAsync().Refused(RefusalCode.ChainRefused, "more than 33554432 bytes");
    }

    private async Task<ulong> PaidBlockAsync() => (await MinedAsync(await PaymentAsync())).BlockNumber;

    private List<string> PaidIn(BlockActivity block) =>
        [.. block.Transfers.Where(transfer => transfer.To == Payee.ToString()).Select(transfer => transfer.Amount.ToString())];
}
