using Npgsql;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Storage.Postgres;

/// <summary>
/// A silo's connections, those of Orleans' providers too, so that Maximum Pool Size means what it says. It keeps only connections to a
/// writable primary: a standby never closes them, and the silo would stay there after a switchover.
/// </summary>
internal sealed class PostgresPool : IDisposable
{
    private volatile bool _isBehindPooler;

    public PostgresPool(NpgsqlConnectionStringBuilder settings) =>
        Source = new NpgsqlDataSourceBuilder(settings.ConnectionString)
            .UsePhysicalConnectionInitializer(
                _ => throw new NotSupportedException("Connections are opened asynchronously."),
                connection => AdmitAsync(connection, CancellationToken.None)
            )
            .Build();

    public NpgsqlDataSource Source { get; }

    /// <summary>False behind a pooler, whose next session wouldn't know a prepared statement. Known once a connection is open.</summary>
    public bool MayPrepare() => !_isBehindPooler;

    /// <summary>If the server takes no writes, forgets all connections and the hosts' roles, since another may be the primary.</summary>
    /// <exception cref="NpgsqlException">No writable primary answers.</exception>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await Source.OpenConnectionAsync(cancellationToken);
            await AdmitAsync(connection, cancellationToken);
        }
        // The probe's verdict, or Npgsql's that no host suits. Other faults may mean only that all connections are busy.
        catch (NpgsqlException fault) when (fault is not PostgresException && fault.InnerException is null)
        {
            Source.Clear();
            (Source as NpgsqlMultiHostDataSource)?.ClearDatabaseStates();
            throw;
        }
    }

    public void Dispose() => Source.Dispose();

    private async Task AdmitAsync(NpgsqlConnection connection, CancellationToken cancellationToken)
    {
        var probe = await DatabaseProbe.OfAsync(connection, cancellationToken);
        probe.DemandWritable();
        if (probe.IsBehindPooler)
            _isBehindPooler = true;
    }
}
