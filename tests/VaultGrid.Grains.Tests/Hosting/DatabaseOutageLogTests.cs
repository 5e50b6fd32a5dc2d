using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using VaultGrid.Relay;

namespace VaultGrid.Grains.Tests.Hosting;

public sealed class DatabaseOutageLogTests
{
    [Fact]
    public async Task Failure_of_a_reachable_database_is_logged_with_its_exception()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var connection = await SharedPostgres.CreateDatabaseAsync();
        await using var source = NpgsqlDataSource.Create(connection);
        await using var command = source.CreateCommand("SELECT 1 / 0");
        var failure = await Assert.ThrowsAsync<PostgresException>(() => command.ExecuteScalarAsync(cancellation));
        using var first = new FirstEntry();
        await using var services = new ServiceCollection()
            .AddLogging(logging => logging.AddProvider(first))
            .AddDatabaseOutageLog(connection)
            .BuildServiceProvider();

        services.GetRequiredService<ILogger<DatabaseOutageLogTests>>().Log(LogLevel.Error, default, "no row", failure, (text, _) => text);

        var (message, exception) = await first.Entry.Task.WaitAsync(TimeSpan.FromMinutes(1), cancellation);
        Assert.Equal("no row", message);
        Assert.Same(failure, exception);
    }

    private sealed class FirstEntry : ILoggerProvider, ILogger
    {
        public TaskCompletionSource<(string Message, Exception? Exception)> Entry { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Entry.TrySetResult((formatter(state, exception), exception));

        public void Dispose() { }
    }
}
