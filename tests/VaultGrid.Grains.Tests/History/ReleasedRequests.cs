using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Orleans.Providers;
using Orleans.Storage;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Grains.Tests.History;

/// <summary>Requests as 0.1.0 stored them.</summary>
internal static class ReleasedRequests
{
    /// <summary>Takes back what the history's last two steps did to its tables.</summary>
    public const string OlderTables =
        "DROP TABLE request_cluster; DROP TABLE request_customer; ALTER TABLE request_history RENAME COLUMN version TO changed; ALTER TABLE request_history DROP COLUMN papers;";

    /// <summary>The same, and all else that PostgreSQL has of them.</summary>
    public const string OlderPostgres =
        $"{OlderTables} DROP FUNCTION find_requests, write_requests, write_requests_and_events, number_events; "
        + "DROP TABLE event_outbox, event_feed, webhook, webhook_delivery, webhook_try; "
        + "DROP TABLE screening_case, wallet_watch, wallet_block, wallet_address, wallet_movement, wallet_coin_source, wallet_reconciliation, wallet_sweep, wallet_batch; "
        + "DROP TABLE wallet_note, wallet_journal, wallet_stranger, wallet_held, wallet_freeze; "
        + "DROP TABLE wallet_transaction, wallet_request, wallet_payment, wallet_account; DELETE FROM vaultgrid_migration WHERE number >= 9";

    /// <summary>Puts a request into grain state, and leaves of its row what is listed.</summary>
    public static async Task StoreAsReleasedAsync(this VaultSite site, RequestId request)
    {
        var record = await site.Service<IRequestHistory>().FindAsync(request, VaultSite.Cancellation);
        await site.Service<IServiceProvider>()
            .GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            .WriteStateAsync(
                "request",
                GrainId.Create("approvalrequest", request.ToString()),
                new GrainState<ApprovalRequestState>(
                    new ApprovalRequestState
                    {
                        Report = record.Report,
                        Approvals = record.Approvals,
                        Tried = record.Tried,
                    }
                )
            );
        Assert.NotNull(
            await site.SqlAsync(
                $"UPDATE request_history SET papers = NULL, version = {record.Report!.Changed.UtcTicks} WHERE request_id = '{request.Value}' RETURNING position"
            )
        );
    }

    /// <summary>The first value of a statement in the silo's database, of whichever kind.</summary>
    public static async Task<object?> SqlAsync(this VaultSite site, string sql)
    {
        if (site.Service<SiloOptions>().Storage.Directory is { } directory)
        {
            await using var database = SqliteDatabase.Open(Path.Combine(directory, "grains.db"));
            return await database.WriteAsync(session => session.Command(sql).ExecuteScalar());
        }

        await using var command = site.Service<NpgsqlDataSource>().CreateCommand(sql);
        return await command.ExecuteScalarAsync(VaultSite.Cancellation);
    }
}
