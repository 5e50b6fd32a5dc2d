using System.Collections.Concurrent;

namespace VaultGrid.Tunnels;

/// <summary>
/// Calls one platform, any number at a time over one link, which is made when it is needed. Silence and loss are <c>grid.unavailable</c>.
/// </summary>
public sealed class PlatformClient(PlatformCard card, SecretIdentity own, TimeSpan silence) : IDisposable
{
    private readonly Lock _gate = new();
    private Connection? _connection;

    public PlatformCard Card => card;

    public async Task<Outcome<T>> AskAsync<T>(PlatformCall call, CancellationToken cancellationToken)
        where T : IWired<T> => (await AskAsync(call, cancellationToken)).Then(bytes => Wired.Parse<T>(bytes));

    public async Task<Outcome<byte[]>> AskAsync(PlatformCall call, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Connection connection;
        lock (_gate)
            connection = _connection is { IsLost: false } open ? open : _connection = new Connection(card, own);
        try
        {
            return Wired
                .Parse<Reply>(await connection.AskAsync(call.ToBytes()).WaitAsync(silence, cancellationToken))
                .Then(reply => reply.Outcome);
        }
        catch (Exception fault) when (fault is TimeoutException || Link.IsLoss(fault))
        {
            cancellationToken.ThrowIfCancellationRequested();
            connection.Dispose();
            return new Refusal(RefusalCode.GridUnavailable, $"the platform '{card.Name}' does not answer at {card.Address}");
        }
    }

    public void Dispose()
    {
        lock (_gate)
            _connection?.Dispose();
    }

    private sealed class Connection : IDisposable
    {
        private readonly ConcurrentDictionary<uint, TaskCompletionSource<byte[]>> _asked = new();
        private readonly CancellationTokenSource _lost = new();
        private readonly Task<Link> _link;
        private uint _number;

        public Connection(PlatformCard card, SecretIdentity own)
        {
            _link = Link.ConnectAsync(card, own, _lost.Token);
            _ = ReceiveAsync();
        }

        public bool IsLost => _lost.IsCancellationRequested;

        public async Task<byte[]> AskAsync(byte[] call)
        {
            var number = Interlocked.Increment(ref _number);
            var reply = _asked[number] = new(TaskCreationOptions.RunContinuationsAsynchronously);
            await (await _link).SendAsync(number, call, _lost.Token);
            return await reply.Task.WaitAsync(_lost.Token);
        }

        public void Dispose() => _ = _lost.CancelAsync();

        private async Task ReceiveAsync()
        {
            try
            {
                using var link = await _link;
                while (true)
                {
                    var (number, message) = await link.ReceiveAsync(_lost.Token);
                    if (_asked.TryRemove(number, out var reply))
                        reply.SetResult(message);
                }
            }
            catch (Exception fault) when (Link.IsLoss(fault))
            {
                Dispose();
            }
        }
    }
}
