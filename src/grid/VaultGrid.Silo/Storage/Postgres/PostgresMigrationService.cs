using Npgsql;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Storage.Postgres;

/// <summary>Brings the database up to date before anything that needs it starts.</summary>
internal sealed class PostgresMigrationService(NpgsqlDataSource source, string? relayRole) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await PostgresMigrations.ApplyAsync(source, cancellationToken);
            if (relayRole is not null)
                await PostgresMigrations.GrantToRelaysAsync(source, relayRole, cancellationToken);
        }
        catch (NpgsqlException fault)
        {
            throw new SiloStartException($"the PostgreSQL database of VaultGrid:Storage:Connection can't be used ({fault.Message})");
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
