using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Channels;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Two channel directories for a serial line to join. The inner one is served by a real relay.</summary>
internal sealed class SerialGap : IDisposable
{
    private readonly ChannelSite _site;
    private readonly TlsIdentity _outerRelay;
    private readonly ChannelServer _server;
    private readonly CancellationTokenSource _limit = new(TimeSpan.FromMinutes(3));

    public SerialGap(ChannelSite site)
    {
        _site = site;
        Folder = Path.Combine(site.Authorities.Folder, "gap-" + Guid.NewGuid().ToString("N")[..8]);
        (Outside, Inside) = (new(Path.Combine(Folder, "outside")), new(Path.Combine(Folder, "inside")));
        _outerRelay = site.Authorities.Relay("outer").Open();
        _server = site.Serve(Inside);

        // Requests and answers take several frames each.
        site.Inner.Grid.Prepared = [Filled.Of<RequestStatus>() with { Document = new byte[3000] }];
        site.Inner.Grid.Calls.Clear();
    }

    public string Folder { get; }

    public ChannelDirectory Outside { get; }

    public ChannelDirectory Inside { get; }

    public ConcurrentQueue<string> Reports { get; } = new();

    /// <summary>How many calls have reached the grid.</summary>
    public int Executed => _site.Inner.Grid.Calls.Count;

    /// <summary>Ends a test that hangs.</summary>
    public CancellationToken Limit => _limit.Token;

    /// <summary>A request of the outer relay. Those of one number have one subject.</summary>
    public ChannelMessage Request(byte number, string to = "vaultgrid://relay/hand", TimeSpan age = default)
    {
        var made = DateTimeOffset.FromUnixTimeSeconds((_site.Authorities.Time.GetUtcNow() - age).ToUnixTimeSeconds());
        var request = new ChannelRequest
        {
            Id = new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length)),
            From = "vaultgrid://relay/outer",
            To = to,
            Made = made,
            Expires = made + TimeSpan.FromHours(1),
            Caller = "vaultgrid://client/backend",
            Hops = 1,
            Method = "POST",
            Route = "v1/requests",
            Body = Encoding.UTF8.GetBytes($$"""{"request":"{{Hex.Encode(Enumerable.Repeat(number, 2000).ToArray())}}"}"""),
        };
        return ChannelMessage.Sign(request.ToBytes(), _outerRelay);
    }

    public Hash256 Queue(ChannelMessage request)
    {
        var subject = request.Subject().Value;
        Outside.DropAnswer(subject);
        Outside.Put(subject, request);
        return subject;
    }

    public Task<IReadOnlyList<ServedMessage>> ServeAsync() => _server.ServeAsync(Limit);

    /// <summary>Runs both ends and the server until the outer end has nothing left to carry.</summary>
    public async Task<(int Answered, int Refused)> CarryAsync(OuterSerialLink outer, InnerSerialLink inner)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Limit);
        var listening = ListenAsync(inner, stop.Token);
        var carrying = outer.CarryAsync(stop.Token);
        while (!carrying.IsCompleted)
        {
            await ServeAsync();
            await Task.WhenAny(carrying, Task.Delay(20, Limit));
        }

        await stop.CancelAsync();
        await listening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Assert.Null(listening.Exception);
        return await carrying;
    }

    public void AssertAnswered(Hash256 subject)
    {
        Assert.True(Delivered.IsAnswered(Outside, subject));
        var answer = Outside.Answer(subject)!.Value.Value;
        Assert.Equal("vaultgrid://relay/hand", answer.Sender(_site.Authorities.Known(), _site.Authorities.Time.GetUtcNow()).Value.Uri);
        Assert.Equal(200u, ChannelAnswer.Parse(answer.Content.Span).Value.Status);
    }

    public void Dispose()
    {
        _server.Dispose();
        _outerRelay.Dispose();
        _limit.Dispose();
    }

    // Also after a close: the outer end repeats it if the reply is lost.
    private static async Task ListenAsync(InnerSerialLink inner, CancellationToken cancellationToken)
    {
        while (true)
            await inner.ListenAsync(cancellationToken);
    }
}
