using Microsoft.Extensions.DependencyInjection.Extensions;
using Npgsql;

namespace VaultGrid.Relay;

/// <summary>Makes an outage of PostgreSQL two lines in a server's log, one when it begins and one when it ends.</summary>
public static class DatabaseOutages
{
    private const int ProbeSeconds = 3;

    /// <summary>Puts an <see cref="OutageWatch"/> in front of all loggers, those of Orleans too.</summary>
    /// <param name="services">The server's services.</param>
    /// <param name="connection">The database's connection string.</param>
    /// <param name="needsWrites">True where a database that takes no writes is an outage too.</param>
    public static IServiceCollection AddDatabaseOutageLog(this IServiceCollection services, string connection, bool needsWrites = false)
    {
        // Outside the pool, which may be exhausted or hold dead connections.
        var probe = new NpgsqlConnectionStringBuilder(connection)
        {
            Pooling = false,
            HostRecheckSeconds = 0,
            Timeout = ProbeSeconds,
        }.ConnectionString;
        return services
            .AddSingleton<LoggerFactory>()
            .AddSingleton(provider => new OutageWatch(
                cancellationToken => ConnectAsync(probe, needsWrites, cancellationToken),
                provider.GetRequiredService<LoggerFactory>().CreateLogger<OutageWatch>(),
                TimeProvider.System
            ))
            .Replace(ServiceDescriptor.Singleton<ILoggerFactory, WatchedLoggerFactory>());
    }

    private static async Task ConnectAsync(string connectionString, bool needsWrites, CancellationToken cancellationToken)
    {
        await using var connection = new NpgsqlConnection(connectionString);
        await connection.OpenAsync(cancellationToken);
        if (needsWrites)
            (await DatabaseProbe.OfAsync(connection, cancellationToken)).DemandWritable();
    }
}
