using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A made-up block of Base's size, as its three answers: 300 transactions, 1,500 logs of which 600 are transfers, and 9,000 calls, among
/// 1,000 addresses. One transaction pays <see cref="Payee"/> a wei. Marks stand for its height and its parent's, so it serves as any block.
/// </summary>
internal sealed class BusyBlock
{
    public const string Payee = "0x1111111111111111111111111111111111111111";

    private const string Mark = "HHHHHHHH",
        ParentMark = "PPPPPPPP";

    private const int Transactions = 300,
        LogsEach = 5,
        Gas = 200_000;

    private static readonly string Hash = HashOf(Mark),
        TransferTopic = Abi.Topic("Transfer(address,address,uint256)").ToString();

    private readonly Random _random = new(8453);
    private readonly string[] _addresses;

    public BusyBlock()
    {
        _addresses = [.. Enumerable.Range(0, 1000).Select(_ => Data(20))];
        var transactions = Enumerable.Range(0, Transactions).Select(Transaction).ToList();
        var receipts = new JsonArray([.. transactions.Select(Receipt)]);
        var traces = new JsonArray([.. transactions.Select(Trace)]);
        (Header, Whole) = (new(Block([])), new(Block(transactions)));
        (Receipts, Traces) = (new(receipts), new(traces));
    }

    public Answer Header { get; }

    public Answer Whole { get; }

    public Answer Receipts { get; }

    public Answer Traces { get; }

    public static string HashOf(string height) => $"0x{height}{new string('b', 56)}";

    private static JsonObject Block(List<JsonObject> transactions) =>
        new()
        {
            ["number"] = $"0x{Mark}",
            ["hash"] = Hash,
            ["parentHash"] = HashOf(ParentMark),
            ["timestamp"] = "0x6b000000",
            ["miner"] = "0x4200000000000000000000000000000000000011",
            ["baseFeePerGas"] = "0x1000",
            ["gasUsed"] = $"0x{Transactions * Gas:x}",
            ["transactions"] = new JsonArray([.. transactions]),
        };

    private static JsonObject Placed(int index, JsonObject members)
    {
        (members["blockHash"], members["blockNumber"], members["transactionIndex"]) = (Hash, $"0x{Mark}", $"0x{index:x}");
        return members;
    }

    private string Data(int length)
    {
        var bytes = new byte[length];
        _random.NextBytes(bytes);
        return $"0x{Convert.ToHexStringLower(bytes)}";
    }

    // A few contracts get most of the calls.
    private string Address(int among = 1000) => _addresses[_random.Next(among)];

    private JsonObject Transaction(int index) =>
        Placed(
            index,
            new()
            {
                ["hash"] = $"0x{Mark}{index:x56}",
                ["type"] = "0x2",
                ["chainId"] = "0x2105",
                ["nonce"] = "0x1234",
                ["from"] = Address(),
                ["to"] = index == 1 ? Payee : Address(100),
                ["value"] = index % 5 == 1 ? "0x1" : "0x0",
                ["gas"] = "0x61a80",
                ["gasPrice"] = "0x1100",
                ["maxFeePerGas"] = "0x2000",
                ["maxPriorityFeePerGas"] = "0x100",
                ["input"] = Data(500),
                ["accessList"] = new JsonArray(),
                ["yParity"] = "0x1",
                ["v"] = "0x1",
                ["r"] = Data(32),
                ["s"] = Data(32),
            }
        );

    private JsonObject Receipt(JsonObject transaction, int index) =>
        Placed(
            index,
            new()
            {
                ["transactionHash"] = (string?)transaction["hash"],
                ["type"] = "0x2",
                ["from"] = (string?)transaction["from"],
                ["to"] = (string?)transaction["to"],
                ["status"] = "0x1",
                ["gasUsed"] = $"0x{Gas:x}",
                ["cumulativeGasUsed"] = $"0x{(index + 1) * Gas:x}",
                ["effectiveGasPrice"] = "0x1100",
                ["contractAddress"] = null,
                ["l1Fee"] = "0x123456789",
                ["l1GasUsed"] = "0x640",
                ["l1GasPrice"] = "0x12345678",
                ["logsBloom"] = $"0x{0:x512}",
                ["logs"] = new JsonArray([.. Enumerable.Range(0, LogsEach).Select(place => Log(transaction, index, place))]),
            }
        );

    private JsonObject Log(JsonObject transaction, int index, int place) =>
        Placed(
            index,
            new()
            {
                ["address"] = Address(100),
                ["topics"] = new JsonArray(
                    place < 2 ? TransferTopic : Data(32),
                    $"0x{0:x24}{Address()[2..]}",
                    $"0x{0:x24}{Address()[2..]}"
                ),
                ["data"] = place < 2 ? $"0x{_random.NextInt64(1, long.MaxValue):x64}" : Data(128),
                ["transactionHash"] = (string?)transaction["hash"],
                ["logIndex"] = $"0x{(index * LogsEach) + place:x}",
                ["removed"] = false,
            }
        );

    private JsonObject Trace(JsonObject transaction)
    {
        var top = Frame(Enumerable.Range(0, 5).Select(_ => Frame(Enumerable.Range(0, 5).Select(_ => Frame([])))));
        (top["from"], top["to"]) = ((string?)transaction["from"], (string?)transaction["to"]);
        return new() { ["txHash"] = (string?)transaction["hash"], ["result"] = top };
    }

    private JsonObject Frame(IEnumerable<JsonObject> calls)
    {
        var frame = new JsonObject
        {
            ["from"] = Address(100),
            ["gas"] = "0x2dc6c0",
            ["gasUsed"] = "0x1a2b",
            ["to"] = Address(),
            ["input"] = Data(132),
            ["output"] = Data(56),
        };
        if (calls.ToArray() is [_, ..] inner)
            frame["calls"] = new JsonArray(inner);
        (frame["value"], frame["type"]) = (_random.Next(100) == 0 ? "0x38d7ea4c68000" : "0x0", "CALL");
        return frame;
    }

    /// <summary>An answer in JSON-RPC, and where its marks are.</summary>
    public sealed class Answer
    {
        private readonly byte[] _bytes;
        private readonly int[] _own;
        private readonly int[] _parent;

        public Answer(JsonNode result)
        {
            var text = $$"""{"jsonrpc":"2.0","id":1,"result":{{result.ToJsonString()}}}""";
            (_bytes, _own, _parent) = (Encoding.ASCII.GetBytes(text), [.. PlacesOf(text, Mark)], [.. PlacesOf(text, ParentMark)]);
        }

        public int Length => _bytes.Length;

        /// <summary>Writes the answer for the block at a height.</summary>
        public Span<byte> Write(long height, Span<byte> room)
        {
            _bytes.CopyTo(room);
            foreach (var (places, number) in new[] { (_own, height), (_parent, height - 1) })
            {
                var digits = Encoding.ASCII.GetBytes($"{number:x8}");
                foreach (var place in places)
                    digits.CopyTo(room[place..]);
            }

            return room[..Length];
        }

        private static IEnumerable<int> PlacesOf(string text, string mark)
        {
            for (var at = text.IndexOf(mark, StringComparison.Ordinal); at >= 0; at = text.IndexOf(mark, at + 1, StringComparison.Ordinal))
                yield return at;
        }
    }
}
