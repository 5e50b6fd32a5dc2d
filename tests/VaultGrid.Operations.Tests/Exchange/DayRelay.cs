using System.Collections.Concurrent;
using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The sample's way to the grid, on which answers can get lost, and false events can come.</summary>
internal sealed class DayRelay : IAsyncDisposable
{
    private static readonly RelayAnswer None = RelayAnswer.Refused(RefusalCode.GridUnavailable, 503);

    private readonly LyingRelay _relay;
    private readonly ConcurrentQueue<GridEvent> _invented = new();
    private readonly Random _random;
    private int _lost;

    public DayRelay(LocalVaultGrid grid, int seed)
    {
        (_relay, _random) = (new LyingRelay(grid), new Random(seed));
        _relay.On("*", AnswerAsync);
    }

    public Uri Address => _relay.Address;

    /// <summary>While true, half of the orders, signatures and pages of the feed get no answer, after the grid has done its part.</summary>
    public bool LosesAnswers { get; set; }

    public int Lost => _lost;

    /// <summary>Adds an event to the next page of the feed.</summary>
    public void Invent(GridEvent news) => _invented.Enqueue(news with { Id = $"evt_{Guid.NewGuid():N}" });

    public Task StartAsync() => _relay.StartAsync();

    public ValueTask DisposeAsync() => _relay.DisposeAsync();

    private async Task<RelayAnswer> AnswerAsync(RelayCall call)
    {
        try
        {
            // A false event doesn't wait for a true one.
            var answer = await _relay.PassAsync(call with { Query = call.Query.Replace("wait=20", "wait=1", StringComparison.Ordinal) });
            _relay.Forget();
            if ((call.Method == "POST" || call.Path == "/events") && IsLost())
                return None;
            return call.Path == "/events" && answer.IsSuccess ? WithInvented(answer) : answer;
        }
        catch (Exception away) when (away is HttpRequestException or IOException or TaskCanceledException)
        {
            return None;
        }
    }

    private RelayAnswer WithInvented(RelayAnswer answer)
    {
        var page = answer.Json;
        while (_invented.TryDequeue(out var news))
            page["items"]!.AsArray().Add(JsonSerializer.SerializeToNode(news, VaultGridJson.Default.GridEvent));
        return RelayAnswer.Of(page);
    }

    private bool IsLost()
    {
        lock (_random)
        {
            var isLost = LosesAnswers && _random.Next(2) == 0;
            _lost += isLost ? 1 : 0;
            return isLost;
        }
    }
}
