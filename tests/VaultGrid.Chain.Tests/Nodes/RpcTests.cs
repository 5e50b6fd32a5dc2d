using System.Diagnostics;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Chain.Tests;

public sealed class RpcTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Height = "eth_blockNumber";

    [Theory]
    [InlineData(
        SendVerdict.AlreadyKnown,
        "already known",
        "Known transaction",
        "AlreadyKnown",
        "INTERNAL_ERROR: existing tx with same hash"
    )]
    [InlineData(
        SendVerdict.Spent,
        "nonce too low: next nonce 5, tx nonce 4",
        "Nonce too low",
        "OldNonce, Current nonce: 5, nonce of rejected tx: 4",
        "INVALID: nonce too low"
    )]
    [InlineData(
        SendVerdict.ReplacementUnderpriced,
        "Replacement transaction underpriced",
        "ReplacementNotAllowed",
        "INTERNAL_ERROR: could not replace existing tx"
    )]
    [InlineData(
        SendVerdict.Underpriced,
        "transaction underpriced",
        "Gas price below configured minimum gas price",
        "FeeTooLowToCompete",
        "max fee per gas less than block base fee"
    )]
    [InlineData(
        SendVerdict.InsufficientFunds,
        "insufficient funds for gas * price + value",
        "Upfront cost exceeds account balance",
        "InsufficientFunds, Account balance: 0"
    )]
    [InlineData(SendVerdict.NonceGap, "nonce too high", "NonceGap, Future nonce. Expected nonce: 3")]
    [InlineData(SendVerdict.PoolFull, "txpool is full", "pending sub-pool is full")]
    [InlineData(
        SendVerdict.Rejected,
        "intrinsic gas too low",
        "Transaction fee cap exceeded",
        "GasLimitExceeded",
        "unknown transaction type"
    )]
    [InlineData(SendVerdict.Unknown, "request timed out", "Internal error", "project ID request rate exceeded")]
    public async Task The_words_of_all_kinds_of_nodes_come_to_the_same_verdict(SendVerdict verdict, params string[] wordings)
    {
        var (client, payment) = (await ThroughAsync(1), await PaymentAsync());
        foreach (var words in wordings)
        {
            Nodes[0].Fail("eth_sendRawTransaction", -32000, words);
            Assert.Equal(new SendAnswer(verdict, $"node 1: {words}"), await client.SendAsync(payment));
        }
    }

    [Theory, InlineData(503, 2), InlineData(429, 2), InlineData(401, 1), InlineData(307, 1), InlineData(200, 1)]
    public async Task Only_a_busy_node_is_asked_again(int status, int calls)
    {
        var client = await ThroughAsync(1, settings => settings.Retries = 1);
        Nodes[0]
            .On(Height, call =>
            {
                (call.Http.Response.StatusCode, call.Http.Response.Headers.Location) = (status, Nodes[0].Url.ToString());
                return call.Http.Response.WriteAsync("<html>");
            });
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, $"HTTP {status}");
        Assert.Equal(calls, Nodes[0].CountOf(Height));
    }

    [Fact]
    public async Task A_node_is_left_alone_for_as_long_as_it_asks()
    {
        var time = new ManualTime();
        var client = await ThroughAsync(1, time: time);
        Nodes[0]
            .On(Height, call =>
            {
                (call.Http.Response.StatusCode, call.Http.Response.Headers.RetryAfter) = (429, "200");
                return Task.CompletedTask;
            });
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "RequestsPerSecond").WaitAsync(Patience);
        Nodes[0].Reset();
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "no call for 200 seconds").WaitAsync(Patience);
        time.Advance(TimeSpan.FromSeconds(200));
        await client.HeightAsync().Value().WaitAsync(Patience);
    }

    [Fact]
    public async Task Calls_come_no_faster_than_the_nodes_rate()
    {
        var (client, watch) = (await ThroughAsync(1, settings => settings.Nodes[0].RequestsPerSecond = 20), Stopwatch.StartNew());
        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => client.HeightAsync().Value()));
        Assert.True(watch.ElapsedMilliseconds >= 7 * 50, $"{watch.Elapsed}");
    }

    [Fact]
    public async Task A_call_ends_with_its_time_limit_or_when_its_caller_gives_up()
    {
        var (hasty, patient) = (await ThroughAsync(1, settings => settings.Timeout = TimeSpan.FromSeconds(0.1)), await ThroughAsync(1));
        Nodes[0].On(NodeProxy.Any, call => Task.Delay(Timeout.Infinite, call.Http.RequestAborted));
        using var caller = new CancellationTokenSource();
        var waiting = patient.HeightAsync(caller.Token);
        await hasty.HeightAsync().Refused(RefusalCode.ChainUnavailable, "no answer within 0.1 seconds").WaitAsync(Patience);
        await caller.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
    }

    [Fact]
    public async Task Keys_reach_the_node_and_neither_messages_nor_traces()
    {
        var client = await ThroughAsync(1, settings =>
            settings.Nodes[0] = new()
            {
                Name = "provider",
                Url = new($"http://me:pass%40word@{Nodes[0].Url.Authority}/v3/pathsecret?key=querysecret"),
            }
        );
        var isTraced = false;
        using var tracer = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "System.Net.Http",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = span => isTraced |= span.Tags.Any(tag => tag.Value?.Contains("secret", StringComparison.Ordinal) == true),
        };
        ActivitySource.AddActivityListener(tracer);
        Nodes[0]
            .On(NodeProxy.Any, call =>
            {
                var (request, login) = (call.Http.Request, call.Http.Request.Headers.Authorization.ToString());
                return call.FailAsync(
                    -32000,
                    $"bad key\n{request.Path}{request.QueryString} {login} {System.Text.Encoding.UTF8.GetString(Convert.FromBase64String(login.Split(' ')[1]))}"
                );
            });

        Assert.Equal(
            "provider: bad key?/v3/***?key=*** Basic *** ***",
            (await client.HeightAsync().Refused(RefusalCode.ChainRefused)).Detail
        );
        Assert.False(isTraced);
    }

    [Fact]
    public async Task No_damaged_answer_throws_or_changes_what_is_proven()
    {
        string[] junk =
        [
            "null",
            "[]",
            "{}",
            "-1",
            "1e400",
            "true",
            "\"\"",
            "\"0x\"",
            "\"0x0\"",
            "\"0xzz\"",
            "\"0xc0\"",
            "\"0x7fffffffffffffff\"",
            $"\"0x{new string('f', 64)}\"",
            $"\"0x{new string('f', 66)}\"",
        ];
        var (random, client, token, payment) = (Seeded.New(out var seed), await ThroughAsync(1), await TokenAsync(5), await PaymentAsync());
        var (receipt, contract) = (await Local.MintAsync(token, Payer, 5), token.Contract!.Value);
        TestContext.Current.TestOutputHelper!.WriteLine(seed);
        Nodes[0]
            .On(NodeProxy.Any, async call =>
            {
                var answer = await call.AskNodeAsync();
                var parts = PartsOf(answer).ToList();
                lock (random)
                    parts[random.Next(parts.Count)].ReplaceWith(JsonNode.Parse(junk[random.Next(junk.Length)]));
                await call.Http.Response.WriteAsync(answer.ToJsonString());
            });

        for (var round = 0; round < Soak.Cases(250); round++)
        {
            await client.PrepareAsync(EvmCall.Transfer(Payer, Payee, round % 2 == 0 ? token : Eth, 1), 0);
            await client.CancelAsync(Payer, payment.Transaction, Ether / 1000);
            await client.StatusAsync(receipt.Transaction);
            await client.LogsAsync(new([contract]), receipt.BlockNumber, ulong.MaxValue);
            if ((await client.ProveAsync(contract, [StorageSlot.At(2)])).Is(out var proven, out _))
                Assert.Equal(Abi.Word(10UL), proven.Values[0]);
        }

        static IEnumerable<JsonNode> PartsOf(JsonNode json) =>
            ((json as JsonObject)?.Select(member => member.Value) ?? json as JsonArray ?? [])
                .OfType<JsonNode>()
                .SelectMany(part => PartsOf(part).Prepend(part));
    }
}
