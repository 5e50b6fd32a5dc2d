using System.Diagnostics;
using Orleans.Storage;
using VaultGrid.Engine.Tests.Hosting;
using VaultGrid.Engine.Tests.State;
using VaultGrid.Engine.Tests.Turns;

namespace VaultGrid.Engine.Tests.Tracing;

/// <summary>
/// What our call filters do that those of Orleans (<c>AddActivityPropagation</c>) don't: see <see cref="VaultGrid.Grains.GrainTracing"/>.
/// </summary>
public sealed class GrainTraceTests(SharedSilo silo) : IDisposable
{
    private readonly SpanLog _spans = new();
    private readonly string _key = SharedSilo.NewKey();

    public void Dispose() => _spans.Dispose();

    [Fact]
    public async Task A_trace_goes_on_from_grain_to_grain()
    {
        using var caller = Caller(ActivityTraceFlags.Recorded);
        await GoRoundAsync();

        var spans = _spans.Of(_key);
        Assert.Equal(["IChainGrain.Answer", "IChainGrain.CallBack", "IChainGrain.GoRound"], spans.Select(span => span.OperationName));
        Assert.Equal([spans[1].SpanId, spans[2].SpanId, caller.SpanId], spans.Select(span => span.ParentSpanId));
        Assert.All(spans, span => Assert.Equal(caller.TraceId, span.TraceId));
    }

    [Fact]
    public async Task A_call_that_is_not_traced_begins_no_trace_further_on()
    {
        using var caller = Caller(ActivityTraceFlags.None);
        await GoRoundAsync();
        Assert.Empty(_spans.Of(_key));
    }

    [Fact]
    public async Task Of_what_a_grain_throws_only_the_type_is_told()
    {
        using var caller = Caller(ActivityTraceFlags.Recorded);
        await Assert.ThrowsAsync<InconsistentStateException>(silo.Grains.GetGrain<IAccountGrain>(_key).Race);

        var span = Assert.Single(_spans.Of(_key));
        Assert.Equal((ActivityStatusCode.Error, nameof(InconsistentStateException)), (span.Status, span.StatusDescription));
        Assert.Equal(["vaultgrid.grain"], span.TagObjects.Select(tag => tag.Key));
        Assert.Empty(span.Events);
    }

    private static Activity Caller(ActivityTraceFlags flags) => new Activity("a test") { ActivityTraceFlags = flags }.Start();

    private Task<string> GoRoundAsync() =>
        silo.Grains.GetGrain<IChainGrain>(_key).GoRound(_key + " other", allow: true, TestContext.Current.CancellationToken);
}
