using Npgsql;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The wallet's guarded writes, in each database.</summary>
public sealed class WalletStoreTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task In_PostgreSQL_the_first_writer_wins()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        await AssertFirstWriterWinsAsync(new PostgresTables(source, prepares: () => true));
    }

    [Fact]
    public async Task In_PostgreSQL_one_of_many_rivals_stores_its_rows_and_its_events_in_order()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var tables = new PostgresTables(source, prepares: () => true);
        var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
        await store.AddAsync(Account("one"), "chain 0xa 1");
        string[] types = ["payment.signed", "payment.cleared", "payment.sent"];
        NewEvent[] events =
        [
            .. types.Select(type => new NewEvent(type, "one", 1, DateTimeOffset.UnixEpoch, new EventBody { Payment = Paid("p", 1) })),
        ];

        var stored = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(rival => store.CommitAsync(new(Account("one"), [Paid($"p{rival}", rival)]) { Events = events }))
        );

        var winner = Array.IndexOf(stored, Assert.Single(stored, account => account is not null));
        Assert.Equal(winner, Assert.Single(await store.ListUnderWayAsync("one", Cancellation)).Number);
        Assert.Equal(
            types,
            await tables.ListAsync(new("SELECT type FROM event_outbox ORDER BY arrival"), row => row.GetString(0), Cancellation)
        );
    }

    [Fact]
    public async Task In_PostgreSQL_a_commit_that_fails_after_its_statement_is_not_taken_for_stored()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var tables = new PostgresTables(source, prepares: () => true);
        var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
        await store.AddAsync(Account("one"), "chain 0xa 1");
        await tables.WriteAsync([new("ALTER TABLE wallet_payment ADD UNIQUE (state) DEFERRABLE INITIALLY DEFERRED")], Cancellation);

        var fault = await Assert.ThrowsAsync<PostgresException>(() => store.CommitAsync(new(Account("one"), [Paid("a", 1), Paid("b", 2)])));

        Assert.Equal(PostgresErrorCodes.UniqueViolation, fault.SqlState);
        Assert.Equal(0, await store.FindVersionAsync("one", Cancellation));
    }

    [Fact]
    public async Task In_SQLite_the_first_writer_wins()
    {
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var tables = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await tables.StartAsync(Cancellation);
            await AssertFirstWriterWinsAsync(tables);
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task In_PostgreSQL_payments_of_an_older_version_get_their_states()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var script = Directory.GetFiles(Repository.PathOf("silo-config", "postgres"), "0014_*.sql").Single();
        await AssertStatesAreFilledAsync(new PostgresTables(source, prepares: () => true), script);
    }

    [Fact]
    public async Task In_SQLite_payments_of_an_older_version_get_their_states()
    {
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var tables = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await tables.StartAsync(Cancellation);
            await AssertStatesAreFilledAsync(
                tables,
                Repository.PathOf("src", "grid", "VaultGrid.Silo", "Wallets", "SqliteWalletTables.cs")
            );
        }

        directory.Delete(recursive: true);
    }

    // Runs the upgrade's own statement on rows that have only their records.
    private static async Task AssertStatesAreFilledAsync(ISqlTables tables, string upgrade)
    {
        var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
        PaymentState[] states = [default, PaymentState.Unknown, PaymentState.Final];
        await store.AddAsync(Account("one"), "chain 0xa 1");
        await store.CommitAsync(new(Account("one"), [.. states.Select((state, at) => Paid($"p{at}", at) with { State = state })]));
        var fill = File.ReadLines(upgrade).Single(line => line.Contains("UPDATE wallet_payment SET state", StringComparison.Ordinal));

        await tables.WriteAsync([new("UPDATE wallet_payment SET state = NULL"), new(fill.TrimEnd(';'))], Cancellation);

        foreach (var state in states)
            Assert.Equal(state, Assert.Single(await store.ListPaymentsAsync("one", state, long.MaxValue, 10, Cancellation)).State);
    }

    private static async Task AssertFirstWriterWinsAsync(ISqlTables tables)
    {
        var store = new WalletStore(tables, new GridStateSerializer(GrainAssemblies.All));
        var (one, other) = (Account("one"), Account("other"));
        await store.AddAsync(one, "chain 0xa 1");
        await store.AddAsync(other, "chain 0xa 2");
        await store.AddAsync(Account("same-place"), "chain 0xa 1");
        Assert.Equal(["one", "other"], (await store.ListAccountsAsync("", 10, Cancellation)).Select(account => account.Name));

        var first = await store.CommitAsync(new(one, [Paid("first", 1)]) { Batch = Batch("March"), Notes = [Note(1), Note(1)] });
        Assert.Null(await store.CommitAsync(new(one, [Paid("second", 2)]) { Batch = Batch("April"), Notes = [Note(2)] }));
        Assert.NotEqual(first!.Version, (await store.CommitAsync(new(other, []) { Place = "chain 0xb 2" }))!.Version);
        Assert.Equal(first.Version, await store.FindVersionAsync("one", Cancellation));
        Assert.Null(await store.FindVersionAsync("same-place", Cancellation));
        Assert.Equal("other", Assert.Single(await store.ListAtAsync("chain", "0xb", Cancellation)).Name);

        Assert.False(await store.AddJournalAsync(VaultSite.Cluster, before: 5, after: 9, [Note(3)]));
        Assert.True(await store.AddJournalAsync(VaultSite.Cluster, before: 0, after: 5, [Note(4)]));
        Assert.False(await store.AddJournalAsync(VaultSite.Cluster, before: 0, after: 7, [Note(5)]));
        Assert.True(await store.AddJournalAsync(VaultSite.Cluster, before: 5, after: 9, []));
        Assert.Equal(9, await store.FindJournalEndAsync(VaultSite.Cluster, Cancellation));
        Assert.Equal(
            [
                [1],
                [4],
            ],
            await store.ListNotesAsync("one", new(long.MaxValue, 0), 10, Cancellation)
        );

        Assert.Equal("March", (await store.FindBatchAsync("one", "MARCH", Cancellation))?.Id);
        Assert.Null(await store.FindBatchAsync("one", "April", Cancellation));
        Assert.Equal("first", Assert.Single(await store.ListPaymentsAsync("one", long.MaxValue, 10, Cancellation)).Id);

        Assert.Null(await store.FindPaymentAsync("one", "FIRST", Cancellation));
        Assert.Equal("first", (await store.FindPaymentInAnyCaseAsync("one", "FIRST", Cancellation))?.Id);

        Assert.True(await store.ClaimAsync(one, "0x1"));
        Assert.True(await store.ClaimAsync(one, "0x1"));
        Assert.False(await store.ClaimAsync(other, "0x1"));
    }

    private static StoredNote Note(byte number) => new("one", new(long.MaxValue, number), new[] { number });

    private static PayoutBatch Batch(string id) =>
        new()
        {
            Account = "one",
            Id = id,
            Order = default,
            First = 1,
            Count = 1,
            Purpose = "a test",
            RequestId = default,
            Coin = new AssetUnit("ETH", 18, null),
            Caller = VaultSite.Caller,
            Ordered = DateTimeOffset.UnixEpoch,
        };

    private static WalletAccount Account(string name) =>
        new()
        {
            Name = name,
            Chain = "chain",
            Address = "0xa",
            Path = "m",
        };

    private static Payment Paid(string id, long number) =>
        new()
        {
            Account = "one",
            Id = id,
            Number = number,
            Order = null,
            Chain = "chain",
            To = "0xb",
            Amount = 1,
            Asset = new("ETH", 18, null),
            Coin = new("ETH", 18, null),
            Purpose = "rent",
            Caller = "desk",
            Ordered = DateTimeOffset.UnixEpoch,
            Versions =
            [
                new()
                {
                    Transaction = new byte[1],
                    MaxFee = 1,
                    FeeCeiling = 4,
                    Expires = DateTimeOffset.UnixEpoch,
                },
            ],
        };
}
