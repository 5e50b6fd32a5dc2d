using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace VaultGrid.LocalGrid;

/// <summary>
/// A DNS server on the loopback that knows only what it is told: enough of RFC 1035 to try proofs of control without owning a domain.
/// </summary>
public sealed class LocalNameServer : IDisposable
{
    private const byte A = 1,
        Txt = 16,
        Aaaa = 28,
        HeaderLength = 12;

    private readonly ConcurrentQueue<(byte[] Question, byte[] Content)> _records = new();
    private readonly UdpClient _socket = new(new IPEndPoint(IPAddress.Loopback, 0));

    /// <summary>Starts it.</summary>
    public LocalNameServer() => _ = ServeAsync();

    /// <summary>Where it listens.</summary>
    public IPEndPoint Endpoint => (IPEndPoint)_socket.Client.LocalEndPoint!;

    /// <summary>Adds a TXT record.</summary>
    public void Publish(string name, string text) => Add(name, Txt, Counted(text));

    /// <summary>Adds an A or AAAA record.</summary>
    public void Publish(string name, IPAddress address) =>
        Add(name, address.AddressFamily == AddressFamily.InterNetwork ? A : Aaaa, address.GetAddressBytes());

    /// <inheritdoc/>
    public void Dispose() => _socket.Dispose();

    private static byte[] Counted(string text) => [(byte)text.Length, .. Encoding.ASCII.GetBytes(text)];

    private void Add(string name, byte type, byte[] content) =>
        _records.Enqueue(([.. name.Split('.').SelectMany(Counted), 0, 0, type, 0, 1], content));

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                var query = await _socket.ReceiveAsync();
                if (query.Buffer.Length > HeaderLength)
                    await _socket.SendAsync(Answer(query.Buffer), query.RemoteEndPoint);
            }
        }
        catch (Exception fault) when (fault is SocketException or ObjectDisposedException)
        {
            // Disposed.
        }
    }

    private byte[] Answer(byte[] query)
    {
        // The name up to its empty label, then type and class.
        byte[] question = [.. query.Skip(HeaderLength).Take(query.AsSpan(HeaderLength).IndexOf((byte)0) + 5)];
        var answers = _records
            .Where(record => record.Question.SequenceEqual(question))
            .Select(record => (byte[])[.. question, 0, 0, 0, 0, 0, (byte)record.Content.Length, .. record.Content])
            .ToList();
        return
        [
            query[0],
            query[1],
            0x81,
            0x80,
            0,
            1,
            0,
            (byte)answers.Count,
            0,
            0,
            0,
            0,
            .. question,
            .. answers.SelectMany(answer => answer),
        ];
    }
}
