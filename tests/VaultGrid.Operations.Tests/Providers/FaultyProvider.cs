using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Providers;

/// <summary>A provider before anvil that has the states of recent blocks only, and spoils some of its answers while it is faulty.</summary>
internal sealed class FaultyProvider(Dialect dialect, Random random)
{
    private const int KeptStates = 16;
    private const string Decimals = "0x313ce567";

    private readonly ConcurrentDictionary<string, long> _heights = new();
    private readonly Lock _drawing = new();
    private readonly bool _hidesDecimals = random.Next(3) == 0;
    private long _head;

    public bool IsFaulty { get; set; }

    /// <summary>The answers for blocks' traces, by their hashes. Anvil can't trace a block once it has pruned its state.</summary>
    public ConcurrentDictionary<string, string> Traces { get; } = new();

    public async Task ServeAsync(ProxiedCall call)
    {
        var fault = IsFaulty ? Draw(100) : 100;
        await (
            fault switch
            {
                0 => Task.FromResult(call.Http.Response.StatusCode = 429),
                1 => call.FailAsync(-32005, "limit exceeded"),
                2 => Task.FromResult(call.Http.Response.StatusCode = 504),
                3 => call.FailAsync(-32000, "execution timeout"),
                4 => Task.Run(call.Http.Abort),
                _ when IsFaulty && _hidesDecimals && AsksDecimals(call) => call.FailAsync(-32000, "execution timeout"),
                _ when IsPruned(call) => call.FailAsync(-32000, "missing trie node"),
                _ => AnswerAsync(call, lags: fault < 8, isSpoilt: fault is >= 8 and < 40),
            }
        );
    }

    private static bool AsksDecimals(ProxiedCall call) =>
        call is { Method: "eth_call", Parameters: [JsonObject asked, ..] } && (string?)(asked["data"] ?? asked["input"]) == Decimals;

    private static IEnumerable<JsonArray> ListsIn(JsonNode? json) =>
        json switch
        {
            JsonArray items => items.SelectMany(ListsIn).Prepend(items),
            JsonObject members => members
                .Where(member => member.Key is "transactions" or "logs" or "result" or "calls")
                .SelectMany(member => ListsIn(member.Value)),
            _ => [],
        };

    private int Draw(int choices)
    {
        lock (_drawing)
            return random.Next(choices);
    }

    private bool IsPruned(ProxiedCall call) =>
        call.Parameters is [_, JsonObject block]
        && block["blockHash"] is { } hash
        && _heights[(string)hash!] < Volatile.Read(ref _head) - KeptStates;

    private async Task AnswerAsync(ProxiedCall call, bool lags, bool isSpoilt)
    {
        var answer =
            call.Method == "debug_traceBlockByHash" && Traces.TryGetValue((string)call.Parameters[0]!, out var kept)
                ? new JsonObject { ["result"] = JsonNode.Parse(kept) }
                : await call.AskNodeAsync();
        if (answer["error"] is { } error)
        {
            await call.FailAsync((int)error["code"]!, (string)error["message"]!);
            return;
        }

        var result = answer["result"]?.DeepClone();
        Learn(call.Method, result);
        dialect.Speak(call.Method, result);
        if (lags)
            result = call.Method == "eth_blockNumber" ? $"0x{Math.Max(0, Convert.ToInt64((string)result!, 16) - 3):x}" : null;
        if (isSpoilt && ListsIn(result).Where(list => list.Count > 0).ToList() is [_, ..] lists)
            Spoil(lists[Draw(lists.Count)]);
        await call.AnswerAsync(result);
    }

    private void Learn(string method, JsonNode? result)
    {
        if (method == "eth_blockNumber")
            Volatile.Write(ref _head, Convert.ToInt64((string)result!, 16));
        if (method == "eth_getBlockByNumber" && result is not null)
            _heights[(string)result["parentHash"]!] =
                (_heights[(string)result["hash"]!] = Convert.ToInt64((string)result["number"]!, 16)) - 1;
    }

    // Nothing in a block shows that a call is missing from a trace: only a reconciliation does.
    private void Spoil(JsonArray list)
    {
        var place = Draw(list.Count);
        if (Draw(2) == 0 || list.GetPath().EndsWith("calls", StringComparison.Ordinal))
            list.Insert(place, list[place]!.DeepClone());
        else
            list.RemoveAt(place);
    }
}
