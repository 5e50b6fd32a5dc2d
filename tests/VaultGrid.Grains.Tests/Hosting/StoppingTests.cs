using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Tests.Sessions;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>A silo that stops in the middle of all that it does by itself.</summary>
public sealed class StoppingTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_silo_that_stops_while_it_checks_and_prepares_logs_no_error(bool onPostgres)
    {
        using var errors = new Errors();
        (string, string)[] busy = [("VaultGrid:Grains:CheckEvery", "00:00:00.100"), ("VaultGrid:Grains:Sessions:Presign", "64")];
        await using var site = await VaultSite.StartClustersAsync(
            2,
            1,
            services => services.AddSingleton<ILoggerProvider>(errors),
            onPostgres ? [.. busy, VaultSite.OnPostgres] : busy
        );
        var key = await site.DealAsync(2);
        for (var round = 0; round < Soak.Cases(15); round++)
        {
            if (round > 0)
                await site.StartSiloAsync();
            foreach (var cluster in key.Threshold!.Clusters)
                _ = (await site.Grid.SynchroniseAsync(cluster, VaultSite.Cancellation)).Value;
            (await site.ExecuteAsync(site.SignTogether(key, round))).EnsureDone();
            var pulling = PullAsync(site.Grains.GetGrain<IAuditLogGrain>(VaultSite.Cluster.ToString()));
            await site.StopSiloAsync();
            await Assert.ThrowsAnyAsync<OrleansException>(() => pulling);
            Assert.True(errors.Lines.IsEmpty, string.Join('\n', errors.Lines));
        }
    }

    [Fact]
    public async Task A_key_audit_that_the_stop_ends_finds_no_fault_with_the_key()
    {
        var gateways = new TrippedGateways();
        await using var site = await VaultSite.StartWithDealtKeyAsync(2, services => services.AddSingleton<IClusterGateways>(gateways));
        var (reached, stopping) = (
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
            site.Service<IHostApplicationLifetime>().ApplicationStopping
        );
        gateways.Before = async (_, _, _) =>
        {
            reached.TrySetResult();
            await Task.Delay(Timeout.Infinite, stopping)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            return new Refusal(RefusalCode.EnclaveDetached, "the silo stops");
        };
        _ = (await site.Grid.StartKeyAuditAsync(VaultSite.Cluster, new KeyAuditOrder(true), VaultSite.Cancellation)).Value;
        await reached.Task;
        await site.StopSiloAsync();
        await site.StartSiloAsync();
        var audit = (await site.Grid.GetKeyAuditAsync(VaultSite.Cluster, VaultSite.Cancellation)).Value;
        Assert.NotNull(audit.Refusal);
        Assert.Empty(audit.Keys);
    }

    // As the checks do, but without a pause, so that the stop finds it under way.
    private static async Task PullAsync(IAuditLogGrain log)
    {
        while (true)
            await log.PullAsync(VaultSite.Cancellation);
    }

    private sealed class Errors : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
                Lines.Enqueue($"{eventId.Id}: {formatter(state, exception)} {exception?.Message}");
        }

        public void Dispose() { }
    }
}
