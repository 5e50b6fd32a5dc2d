using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using VaultGrid.Grains.Tests.Desks;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Checks;

[OnLoop, Long]
public sealed class PaymentTrailTests : PayingDeskTests
{
    [Fact]
    public async Task Payment_has_a_line_for_each_move_and_a_span_for_each_state_in_the_trace_of_its_order()
    {
        await OpenPayingDeskAsync("evm");
        var (log, spans) = (new Lines(), new ConcurrentQueue<Activity>());
        Desk.Estate.Home.Configure += services =>
            services
                .AddSingleton<ILogger<PaymentTrail>>(log)
                .AddSingleton<IOutgoingGrainCallFilter, OutgoingTrace>()
                .AddSingleton<IIncomingGrainCallFilter, IncomingTrace>();
        await Desk.Estate.Home.RestartAsync();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name.StartsWith("VaultGrid.", StringComparison.Ordinal),
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);

        using (new Activity("a backend's call").Start())
            await PayByOwnCallAsync("WD-17");
        var paid = await UntilAsync("WD-17", Final);

        string[] moves =
        [
            "unsigned, reason caller-signature",
            $"signed, transaction {paid.Hash}",
            $"sent, transaction {paid.Hash}",
            $"included, transaction {paid.Hash}, block {paid.Block!.Number}",
            $"final, transaction {paid.Hash}, block {paid.Block.Number}",
        ];
        Assert.Equal(moves.Select(move => $"Payment WD-17 of account hot is {move}"), log.All);
        var own = spans.Where(span => span.GetTagItem("vaultgrid.payment") is "WD-17").ToList();
        var order = own.Single(span => span.OperationName.EndsWith(".OrderAsync", StringComparison.Ordinal));
        var states = own.Where(span => span.ParentSpanId == order.SpanId).Select(span => span.OperationName);
        Assert.Equal(["payment unsigned", "payment signed", "payment sent", "payment included"], states);
        var signature = own.Single(span => span.OperationName.EndsWith(".SubmitAsync", StringComparison.Ordinal));
        Assert.Equal(order.SpanId, Assert.Single(signature.Links).Context.SpanId);
    }

    private sealed class Lines : ILogger<PaymentTrail>
    {
        public ConcurrentQueue<string> All { get; } = [];

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => All.Enqueue(formatter(state, exception));

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;
    }
}
