using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A blockchain node on the loopback whose every block is a <see cref="BusyBlock"/>. It blocks threads of its own, so that its processor
/// time can be told from its callers'.
/// </summary>
internal sealed class BusyNode : IDisposable
{
    public const ulong ChainId = 8453;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private long _head = 0x1000_0000;
    private long _ticks;

    public BusyNode()
    {
        _listener.Start();
        Run(() =>
        {
            while (true)
            {
                var client = _listener.AcceptTcpClient();
                Run(() => Serve(client));
            }
        });
    }

    public BusyBlock Block { get; } = new();

    public Uri Url => new($"http://{_listener.LocalEndpoint}");

    /// <summary>The processor time that its answers have taken.</summary>
    public TimeSpan Used => new(Interlocked.Read(ref _ticks));

    /// <summary>Adds blocks, and answers the newest one's height.</summary>
    public long Mine(int blocks) => Interlocked.Add(ref _head, blocks);

    public void Dispose() => _listener.Dispose();

    private static void Run(Action work) =>
        new Thread(() =>
        {
            try
            {
                work();
            }
            catch (Exception closed) when (closed is SocketException or IOException or InvalidOperationException)
            {
                // The caller has gone, or the node was stopped.
            }
        })
        {
            IsBackground = true,
        }.Start();

    private static long HeightIn(JsonNode? hash) =>
        long.Parse(((string)hash!).AsSpan(2, 8), NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    private static JsonNode? ReadCall(StreamReader reader)
    {
        const string Length = "Content-Length:";
        char[]? body = null;
        while (reader.ReadLine() is { Length: > 0 } line)
        {
            if (line.StartsWith(Length, StringComparison.OrdinalIgnoreCase))
                body = new char[int.Parse(line.AsSpan(Length.Length), CultureInfo.InvariantCulture)];
        }

        return body is not null && reader.ReadBlock(body) > 0 ? JsonNode.Parse(new string(body)) : null;
    }

    private void Serve(TcpClient client)
    {
        using (client)
        {
            client.NoDelay = true;
            using var reader = new StreamReader(client.GetStream(), Encoding.ASCII);
            var (room, counted) = (new byte[Block.Traces.Length], ThreadClock.Now());
            while (ReadCall(reader) is { } call)
            {
                var answer = Answer((string)call["method"]!, call["params"]!.AsArray(), room);
                client.GetStream().Write(Encoding.ASCII.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {answer.Length}\r\n\r\n"));
                client.GetStream().Write(answer);
                var now = ThreadClock.Now();
                Interlocked.Add(ref _ticks, (now - counted).Ticks);
                counted = now;
            }
        }
    }

    // Each block pays the payee a wei, so its balance is the height.
    private Span<byte> Answer(string method, JsonArray parameters, byte[] room) =>
        (method, parameters) switch
        {
            ("eth_getBlockByNumber", [var tag, var isWhole]) => ((bool)isWhole! ? Block.Whole : Block.Header).Write(HeightOf(tag), room),
            ("eth_getBlockReceipts", [var hash]) => Block.Receipts.Write(HeightIn(hash), room),
            ("debug_traceBlockByHash", [var hash, _]) => Block.Traces.Write(HeightIn(hash), room),
            ("eth_getBalance", [_, JsonObject block]) => Quantity(HeightIn(block["blockHash"])),
            ("eth_blockNumber", _) => Quantity(Mine(0)),
            ("eth_chainId", _) => Quantity((long)ChainId),
            _ => Quantity(0),
        };

    private long HeightOf(JsonNode? tag) =>
        (string)tag! switch
        {
            "finalized" => Mine(0) - 2,
            ['0', 'x', ..] number => Convert.ToInt64(number, 16),
            _ => Mine(0),
        };

    private static byte[] Quantity(long number) => Encoding.ASCII.GetBytes($$"""{"jsonrpc":"2.0","id":1,"result":"0x{{number:x}}"}""");
}
