using System.Collections.Concurrent;
using System.Diagnostics;
using VaultGrid.Grains;

namespace VaultGrid.Engine.Tests.Tracing;

/// <summary>Records the spans of grain calls as a silo does: what begins a trace, and what continues one that is recorded.</summary>
internal sealed class SpanLog : IDisposable
{
    private readonly ConcurrentQueue<Activity> _ended = new();
    private readonly ActivityListener _listener;

    public SpanLog()
    {
        _listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == GrainTracing.SourceName,
            Sample = (ref ActivityCreationOptions<ActivityContext> span) =>
                span.Parent == default || span.Parent.TraceFlags.HasFlag(ActivityTraceFlags.Recorded)
                    ? ActivitySamplingResult.AllDataAndRecorded
                    : ActivitySamplingResult.None,
            ActivityStopped = _ended.Enqueue,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    /// <summary>What ended in the grains with this in their key, the innermost first.</summary>
    public IReadOnlyList<Activity> Of(string key) =>
        [.. _ended.Where(span => ((string)span.GetTagItem("vaultgrid.grain")!).Contains(key, StringComparison.Ordinal))];

    public void Dispose() => _listener.Dispose();
}
