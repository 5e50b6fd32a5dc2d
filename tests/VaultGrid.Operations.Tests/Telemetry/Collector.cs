using System.Net;

namespace VaultGrid.Operations.Tests.Telemetry;

/// <summary>Where a grid's telemetry goes in these tests: takes OTLP over HTTP and keeps it.</summary>
internal sealed class Collector : IAsyncDisposable
{
    private readonly HttpListener _listener = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Span> _spans = [];
    private readonly HashSet<(string Service, string Metric)> _metrics = [];
    private readonly List<byte[]> _bodies = [];
    private readonly Task _taking;
    private TaskCompletionSource _news = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Collector()
    {
        Address = new Uri($"http://127.0.0.1:{FreePort.Take()}");
        _listener.Prefixes.Add(Address + "");
        _listener.Start();
        _taking = TakeAsync();
    }

    public Uri Address { get; }

    /// <summary>Everything that came, as it came.</summary>
    public IReadOnlyList<byte[]> Bodies
    {
        get
        {
            lock (_spans)
                return [.. _bodies];
        }
    }

    /// <summary>Waits until the spans of a trace hold what is looked for.</summary>
    public Task<IReadOnlyList<Span>> TraceAsync(
        string trace,
        Func<IReadOnlyList<Span>, bool> isWhole,
        CancellationToken cancellationToken
    ) =>
        UntilAsync(
            () => [.. _spans.Where(span => span.Trace == trace)],
            isWhole,
            spans => $"the trace is not whole; it has: {string.Join(", ", spans.Select(span => $"{span.Service}: {span.Name}"))}",
            cancellationToken
        );

    /// <summary>Waits until a service has told all these metrics.</summary>
    public Task MetricsAsync(string service, IReadOnlyCollection<string> names, CancellationToken cancellationToken) =>
        UntilAsync<string>(
            () => [.. names.Where(name => !_metrics.Contains((service, name)))],
            missing => missing.Count == 0,
            missing => $"{service} tells nothing of {string.Join(", ", missing)}",
            cancellationToken
        );

    public async ValueTask DisposeAsync()
    {
        // In this order: a listener that is closed while it is being asked for its next request may never answer.
        await _stop.CancelAsync();
        await _taking;
        _listener.Close();
        _stop.Dispose();
    }

    private async Task<IReadOnlyList<T>> UntilAsync<T>(
        Func<IReadOnlyList<T>> look,
        Func<IReadOnlyList<T>, bool> isEnough,
        Func<IReadOnlyList<T>, string> complaint,
        CancellationToken cancellationToken
    )
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(TimeSpan.FromSeconds(60));
        while (true)
        {
            Task next;
            IReadOnlyList<T> found;
            lock (_spans)
            {
                found = look();
                if (isEnough(found))
                    return found;
                next = _news.Task;
            }

            try
            {
                await next.WaitAsync(patience.Token);
            }
            catch (OperationCanceledException)
            {
                Assert.Fail(complaint(found));
            }
        }
    }

    private async Task TakeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var context = await _listener.GetContextAsync().WaitAsync(_stop.Token);
                using var body = new MemoryStream();
                await context.Request.InputStream.CopyToAsync(body).WaitAsync(_stop.Token);
                Take(context.Request.Url!.AbsolutePath, body.ToArray());
                context.Response.StatusCode = 200;
                context.Response.Close();
            }
            catch (Exception ended) when (ended is HttpListenerException or ObjectDisposedException or OperationCanceledException)
            {
                // The sender went away, or the test is over.
            }
        }
    }

    private void Take(string path, byte[] body)
    {
        lock (_spans)
        {
            _bodies.Add(body);
            if (path == "/v1/traces")
                _spans.AddRange(OtlpReader.Spans(body));
            if (path == "/v1/metrics")
                _metrics.UnionWith(OtlpReader.Metrics(body));
            _news.TrySetResult();
            _news = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
