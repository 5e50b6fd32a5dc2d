using Npgsql;
using VaultGrid.Client.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Audit;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Screenings;
using VaultGrid.Grains.Trusts;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;
using VaultGrid.Silo.Audit;
using VaultGrid.Silo.Catalogue;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Storage.Sqlite;
using VaultGrid.Silo.Wallets;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Silo.Storage;

/// <summary>
/// Chooses where a silo keeps grain state, the request history, the catalogue of Trusts and Domains, and the merged audit logs.
/// </summary>
internal static class StorageComposition
{
    /// <summary>To be called before Orleans is added: hosted services start in order, and a silo finds its storage ready.</summary>
    public static void Add(IServiceCollection services, StorageOptions storage)
    {
        if (storage.Kind == "postgres")
            AddPostgres(services, storage);
        else
            AddSqlite(services, storage.Directory!);
        services.AddSingleton<FeedPulse>();
        services.AddSingleton<IRequestHistory, RequestHistory>();
        services.AddSingleton<IExecutionRights, ExecutionRights>();
        services.AddSingleton<IEventStore>(provider => provider.GetRequiredService<EventStore>());
        services.AddSingleton<WalletAlarms>().AddHostedService(provider => provider.GetRequiredService<WalletAlarms>());
        services.AddSingleton<WatcherMetrics>().AddHostedService(provider => provider.GetRequiredService<WatcherMetrics>());
    }

    private static void AddPostgres(IServiceCollection services, StorageOptions storage)
    {
        var connection = DatabaseConnection.ForSilo(storage.Connection!);
        services.AddSingleton(_ => new PostgresPool(connection));
        services.AddSingleton(provider => provider.GetRequiredService<PostgresPool>().Source);
        services.AddDatabaseOutageLog(connection.ConnectionString, needsWrites: true);
        services.AddHostedService(provider => new PostgresMigrationService(Source(provider), storage.RelayRole));
        services.AddSingleton<IHistoryTables, PostgresHistoryTables>();
        services.AddSingleton<IStoredJournals, PostgresJournals>();
        services.AddStore<ITrustCatalogue, TrustCatalogue>(Unprepared);
        services.AddStoreWithEvents<EventStore, EventStore>(Prepared);
        services.AddStoreWithEvents<WebhookStore, WebhookStore>(Prepared);
        services.AddStore<DeliveryQueue, DeliveryQueue>(Prepared);
        services.AddStore<IAuditStore, AuditStore>(Unprepared);
        services.AddStore<ISweepStore, SweepStore>(Prepared);
        services.AddStore<IScreeningStore, ScreeningStore>(Prepared);
        services.AddStoreWithEvents<IWalletStore, WalletStore>(Prepared);
        services.AddStoreWithEvents<IDepositStore, DepositStore>(Prepared);
        services.AddStoreWithEvents<IReconciliationStore, ReconciliationStore>(Unprepared);
        services.AddStore<IExternalTransactionStore, ExternalTransactionStore>(Unprepared);

        static NpgsqlDataSource Source(IServiceProvider provider) => provider.GetRequiredService<NpgsqlDataSource>();

        static ISqlTables Unprepared(IServiceProvider provider) => new PostgresTables(Source(provider));

        static ISqlTables Prepared(IServiceProvider provider) =>
            new PostgresTables(Source(provider), provider.GetRequiredService<PostgresPool>().MayPrepare);
    }

    private static void AddSqlite(IServiceCollection services, string directory)
    {
        services.AddHostedService(_ => new DirectoryLease(directory));

        // One file for all that changes with a request: its row and its session's journal then share a commit.
        var grains = Path.Combine(directory, "grains.db");
        services.AddTables(_ => new GrainTables(grains));
        services.AddTables(_ => new SqliteFeedTables(grains));
        services.AddTables(_ => new SqliteWebhookTables(grains));
        services.AddTables(provider => new SqliteHistoryTables(grains, provider.GetRequiredService<TimeProvider>()));
        services.AddTables(_ => new SqliteCatalogueTables(grains));
        services.AddTables(_ => new SqliteAuditTables(Path.Combine(directory, "audit.db")));
        services.AddTables(_ => new SqliteWalletTables(grains));
        services.AddSingleton<IHistoryTables>(provider => provider.GetRequiredService<SqliteHistoryTables>());
        services.AddSingleton<IStoredJournals, SqliteJournals>();
        services.AddStore<ITrustCatalogue, TrustCatalogue>(provider => provider.GetRequiredService<SqliteCatalogueTables>());
        services.AddStoreWithEvents<EventStore, EventStore>(provider => provider.GetRequiredService<SqliteFeedTables>());
        services.AddStoreWithEvents<WebhookStore, WebhookStore>(provider => provider.GetRequiredService<SqliteWebhookTables>());
        services.AddStore<DeliveryQueue, DeliveryQueue>(provider => provider.GetRequiredService<SqliteWebhookTables>());
        services.AddStore<IAuditStore, AuditStore>(provider => provider.GetRequiredService<SqliteAuditTables>());
        services.AddStore<ISweepStore, SweepStore>(provider => provider.GetRequiredService<SqliteWalletTables>());
        services.AddStore<IScreeningStore, ScreeningStore>(provider => provider.GetRequiredService<SqliteWalletTables>());
        services.AddStoreWithEvents<IWalletStore, WalletStore>(provider => provider.GetRequiredService<SqliteWalletTables>());
        services.AddStoreWithEvents<IDepositStore, DepositStore>(provider => provider.GetRequiredService<SqliteWalletTables>());
        services.AddStoreWithEvents<IReconciliationStore, ReconciliationStore>(provider =>
            provider.GetRequiredService<SqliteWalletTables>()
        );
        services.AddStore<IExternalTransactionStore, ExternalTransactionStore>(provider =>
            provider.GetRequiredService<SqliteWalletTables>()
        );
    }

    private static void AddStore<TService, TStore>(this IServiceCollection services, Func<IServiceProvider, ISqlTables> tables)
        where TService : class
        where TStore : TService =>
        services.AddSingleton<TService>(provider => ActivatorUtilities.CreateInstance<TStore>(provider, tables(provider)));

    private static void AddStoreWithEvents<TService, TStore>(this IServiceCollection services, Func<IServiceProvider, ISqlTables> tables)
        where TService : class
        where TStore : TService =>
        services.AddStore<TService, TStore>(provider => provider.GetRequiredService<FeedPulse>().Over(tables(provider)));

    private static void AddTables<TTables>(this IServiceCollection services, Func<IServiceProvider, TTables> make)
        where TTables : SqliteTables
    {
        services.AddSingleton(provider =>
        {
            var tables = make(provider);
            tables.Gate = provider.GetService<ICommitGate>();
            return tables;
        });
        services.AddHostedService(provider => provider.GetRequiredService<TTables>());
    }
}
