using System.Collections.Concurrent;
using System.Data.Common;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The sums of held deposits, and the queries beside them, in both databases.</summary>
public sealed class HeldBooksTests
{
    private const string Chain = "chain",
        Account = "hot",
        Own = "0xown",
        Issued = "0xissued";

    private static readonly AssetUnit Coin = new("ETH", 18, null);
    private static readonly ChainWatchState FirstWatch = new()
    {
        Chain = Chain,
        Tip = new(1, "0x1"),
        Final = 1,
    };
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task In_PostgreSQL_sums_follow_their_deposits()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        await AssertBooksAsync(new CountedTables(new PostgresTables(source, prepares: () => true)));
    }

    [Fact]
    public async Task In_SQLite_sums_follow_their_deposits()
    {
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var tables = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await tables.StartAsync(Cancellation);
            var counted = new CountedTables(tables);
            await AssertBooksAsync(counted);

            // The query must spell the index's condition, or it reads all movements.
            var query = counted.Queries.First(one => one.Sql.Contains("counted <>", StringComparison.Ordinal));
            var plan = await tables.ListAsync(
                query with
                {
                    Sql = $"EXPLAIN QUERY PLAN {query.Sql}",
                },
                row => row.GetString(3),
                Cancellation
            );
            Assert.Contains(plan, step => step.Contains("wallet_deposit_miscounted", StringComparison.Ordinal));
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public void Deposit_that_is_screened_anew_is_not_unfrozen_twice()
    {
        var freeze = new GivenVerdict("client/carol", Clears: false, DateTimeOffset.UnixEpoch, "alert", default, default)
        {
            Measure = DepositMeasure.Freeze,
        };
        var anew = Deposit(1, Issued, 1000, ScreeningState.Cleared) with { Freeze = new(Revision: 2, SweptTo: null, IsSwept: false) };
        var change = new WatchChange(FirstWatch, default);

        change.Screen(anew with { Screening = anew.Screening! with { Verdicts = [freeze] } });
        change.Screen(anew);

        Assert.Equal("deposit.unfrozen", Assert.Single(change.Events).Type);
    }

    private static async Task AssertBooksAsync(CountedTables tables)
    {
        var store = new DepositStore(tables, Serializer);
        await store.AddAddressesAsync([new(Account, Chain, Own, null, "m/0", 0), new(Account, Chain, Issued, "alice", "m/1", 0)]);
        await AssertDustIsCountedOnceAsync(store, tables);
        await AssertFreezeFollowsItsSweepAsync(store, new SweepStore(tables, Serializer));
        await AssertFreezeFollowsTheChainAsync(store);
    }

    // Rows that nobody has counted are also what 0.4.0 has left, or still writes.
    private static async Task AssertDustIsCountedOnceAsync(DepositStore store, CountedTables tables)
    {
        var dust = Enumerable.Range(100, 300).Select(number => Deposit(number, Own, 1, ScreeningState.Refused)).ToArray();
        await CommitAsync(store, dust);
        var rivals = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => HeldAsync(store, Own)));
        Assert.Equal(["300", "300", "300"], rivals);

        var before = tables.Rows;
        Assert.Equal("300", await HeldAsync(store, Own));
        Assert.Empty(await store.Held.ListReturningAsync([Account], Cancellation));
        Assert.Equal(2, tables.Rows - before);

        await CommitAsync(
            store,
            dust[0].In(ScreeningState.Released),
            dust[1] with
            {
                State = MovementState.Lost,
            },
            dust[2].In(ScreeningState.Blocked)
        );
        Assert.Equal("298", await HeldAsync(store, Own));
        Assert.Single(await store.ListScreenedAsync(Account, ScreeningState.Blocked, null, long.MaxValue, 9, Cancellation));
    }

    private static async Task AssertFreezeFollowsItsSweepAsync(DepositStore store, SweepStore sweeps)
    {
        var clean = Deposit(1, Issued, 1000, ScreeningState.Cleared);
        var listed = Deposit(2, Issued, 1, ScreeningState.Refused);
        await CommitAsync(store, clean, listed);
        Assert.Empty(await QueuedAsync());
        await CommitAsync(store, listed.In(ScreeningState.Blocked));
        Assert.Equal(clean.Id, Assert.Single(await QueuedAsync()).Id);

        var sweep = new Sweep
        {
            Account = Account,
            Id = "sweep",
            Number = 1,
            Place = Issued,
            Asset = Coin,
            Amount = 1000,
            Deposits = [clean.Id],
            Payer = Account,
            Begun = default,
        };
        await sweeps.AddAsync(sweep);
        var frozen = clean.In(ScreeningState.Frozen) with { Freeze = new(Revision: 2, SweptTo: Own, IsSwept: false) };
        await CommitAsync(store, frozen);
        Assert.Equal(sweep.Id, (await store.Held.FindSweepAsync(frozen, Cancellation))?.Id);
        Assert.Equal(("1001", "1298"), await BothAsync());

        await sweeps.ChangeAsync(sweep with { State = SweepState.Failed });
        Assert.Equal(("1001", "298"), await BothAsync());
        Assert.Empty(await QueuedAsync());

        await sweeps.AddAsync(sweep with { Number = 2 });
        await sweeps.ChangeAsync(sweep with { Number = 2, State = SweepState.Final });
        Assert.Equal(("1", "1298"), await BothAsync());

        await store.Held.AddNotedAsync([frozen, frozen with { Freeze = frozen.Freeze with { Revision = 1 } }]);
        Assert.Equal(frozen.Freeze, Assert.Single(await store.Held.FindNotedAsync([frozen.Id], Cancellation)).Freeze);

        async Task<(string, string)> BothAsync() => (await HeldAsync(store, Issued), await HeldAsync(store, Own));

        Task<IReadOnlyList<Movement>> QueuedAsync() =>
            sweeps.ListQueuedAsync(Account, new Dictionary<string, UInt256> { [""] = 0 }, QueuePlace.Of(null), 9, Cancellation);
    }

    // No sweep is on record, as after a restore. The account's own address holds 1298 already.
    private static async Task AssertFreezeFollowsTheChainAsync(DepositStore store)
    {
        const string Drawn = "0xdrawn",
            Cold = "0xcold";
        await store.AddAddressesAsync([new(Account, Chain, Drawn, "bob", "m/2", 0), new("cold", Chain, Cold, null, "m/3", 0)]);
        await CommitAsync(store, Deposit(10, Drawn, 100, ScreeningState.Frozen), Deposit(11, Drawn, 20, ScreeningState.Cleared));
        await CommitAsync(store, Deposit(12, Drawn, 5, ScreeningState.Blocked), Paid(13, Own, 20));
        Assert.Equal(("105", "1298", "0"), await AllAsync());

        await CommitAsync(store, Paid(14, Cold, 60), Paid(15, Own, 30), Paid(16, "0xstranger", 2));
        await CommitAsync(store, Deposit(17, Drawn, 500, ScreeningState.Cleared) with { Block = new(2, "0x2") });
        Assert.Equal(("13", "1330", "60"), await AllAsync());

        await CommitAsync(store, Paid(14, Cold, 60) with { State = MovementState.Lost });
        Assert.Equal(("73", "1330", "0"), await AllAsync());

        async Task<(string, string, string)> AllAsync() =>
            (await HeldAsync(store, Drawn), await HeldAsync(store, Own), await HeldAsync(store, Cold));

        static Movement Paid(int number, string payee, UInt256 amount) =>
            Deposit(number, Drawn, amount, ScreeningState.Cleared) with
            {
                Kind = MovementKind.Outgoing,
                Party = payee,
                Screening = null,
            };
    }

    private static async Task<string> HeldAsync(DepositStore store, string address) =>
        (await store.HeldAtAddressAsync(Chain, address, Cancellation)).HeldAmountOf(contract: null).ToString();

    private static async Task CommitAsync(DepositStore store, params Movement[] deposits)
    {
        var change = new WatchChange(await store.FindWatchAsync(Chain, Cancellation) ?? FirstWatch, default);
        foreach (var deposit in deposits)
            change.Amend(deposit);
        Assert.True(await store.CommitAsync(change));
    }

    private static Movement Deposit(int number, string address, UInt256 amount, ScreeningState state) =>
        new()
        {
            Id = $"{number:x32}",
            Number = number,
            Account = Account,
            Chain = Chain,
            Kind = MovementKind.Deposit,
            State = MovementState.Final,
            Address = address,
            Reference = address == Own ? null : "alice",
            Path = "m/1",
            Asset = Coin,
            Amount = amount,
            Position = "value",
            Block = new(1, "0x1"),
            BlockTime = default,
            Screening = new(default, ["screen"], default) { State = state },
        };

    private sealed class CountedTables(ISqlTables tables) : ISqlTables
    {
        private int _rows;

        public int Rows => _rows;

        public ConcurrentQueue<SqlStatement> Queries { get; } = [];

        public bool OrdersWrites => tables.OrdersWrites;

        public Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken)
        {
            Queries.Enqueue(query);
            return tables.ReadAsync(query, Count, cancellationToken);

            bool Count(DbDataReader row)
            {
                Interlocked.Increment(ref _rows);
                return read(row);
            }
        }

        public Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
            tables.WriteAsync(statements, cancellationToken);

        public Task<bool> TryWriteAsync(SqlStatement guard, IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
            tables.TryWriteAsync(guard, statements, cancellationToken);
    }
}
