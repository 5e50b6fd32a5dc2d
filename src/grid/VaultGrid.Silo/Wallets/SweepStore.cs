using Orleans.Storage;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Sweeps as rows. A deposit's row names its sweep by number, so the queue is an index of those that name none.</summary>
internal sealed class SweepStore(ISqlTables tables, IGrainStorageSerializer serializer) : ISweepStore
{
    // The condition of the queue's indexes.
    private const string Unswept =
        "sweep IS NULL AND kind = 'deposit' AND state = 'final' AND reference IS NOT NULL AND spent_in IS NULL AND screening IS NULL";

    // A held coin stays. A held deposit without a coin of its own keeps its whole address, unless it is blocked or frozen.
    // A subquery for one value is a probe for each address, whatever the planner knows.
    private const string Queued = $"""
        {Unswept}
        AND (
            SELECT 1 FROM wallet_movement AS keeping
            WHERE account = wallet_movement.account AND address = wallet_movement.address AND state = 'final'
                AND screening = 'held' AND coin IS NULL AND hold IS NULL
            ORDER BY number LIMIT 1) IS NULL
        """;

    public Task<bool> AddAsync(Sweep sweep, DepositPayer? payer = null) =>
        tables.TryWriteAsync(
            new(
                """
                INSERT INTO wallet_sweep (account, number, place, under_way, record) VALUES (@account, @number, @place, true, @record)
                ON CONFLICT DO NOTHING
                """,
                ("@account", sweep.Account),
                ("@number", sweep.Number),
                ("@place", sweep.Place),
                Record(sweep)
            ),
            [
                .. payer is null ? [] : new[] { WalletStore.Insert(payer.Account, payer.Place, serializer) },
                .. sweep.Deposits.Select(id => new SqlStatement(
                    "UPDATE wallet_movement SET sweep = @number WHERE id = @id",
                    ("@number", sweep.Number),
                    ("@id", id)
                )),
            ],
            CancellationToken.None
        );

    public Task ChangeAsync(Sweep sweep) =>
        tables.TryWriteAsync(
            new(
                "UPDATE wallet_sweep SET under_way = @under_way, record = @record WHERE account = @account AND number = @number AND under_way",
                ("@under_way", !sweep.HasEnded()),
                Record(sweep),
                ("@account", sweep.Account),
                ("@number", sweep.Number)
            ),
            sweep.State == SweepState.Failed
                ?
                [
                    new(
                        "UPDATE wallet_movement SET sweep = NULL, pile = 'z' WHERE account = @account AND sweep = @number",
                        ("@account", sweep.Account),
                        ("@number", sweep.Number)
                    ),
                ]
                : [],
            CancellationToken.None
        );

    // The addresses are found first, by the index of piles: no plan may walk over the dust.
    public Task<IReadOnlyList<Movement>> ListQueuedAsync(
        string account,
        IReadOnlyDictionary<string, UInt256> bars,
        QueuePlace after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var ofAssets = bars.Select(
            (_, at) =>
                $"SELECT address FROM wallet_movement WHERE account = @account AND asset = @asset{at} AND pile >= @bar{at} AND {Queued}"
        );
        return AllAsync<Movement>(
            new(
                $"""
                WITH worth AS MATERIALIZED ({string.Join(" UNION ALL ", ofAssets)})
                SELECT record FROM wallet_movement
                WHERE account = @account AND (address, number) > (@address, @number) AND {Queued}
                    AND address IN (SELECT DISTINCT address FROM worth WHERE address >= @address ORDER BY address LIMIT @limit + 1)
                ORDER BY address, number LIMIT @limit
                """,
                [
                    ("@account", account),
                    ("@address", after.Address),
                    ("@number", after.Number),
                    ("@limit", limit),
                    .. bars.SelectMany(
                        (bar, at) => new (string, object?)[] { ($"@asset{at}", bar.Key), ($"@bar{at}", Sortable(bar.Value)) }
                    ),
                ]
            ),
            cancellationToken
        );
    }

    public Task NoteDustAsync(IReadOnlyList<(string Deposit, UInt256 Pile)> dust) =>
        tables.WriteAsync(
            [
                .. dust.Select(one => new SqlStatement(
                    "UPDATE wallet_movement SET pile = @pile WHERE id = @id AND pile <> @pile AND sweep IS NULL",
                    ("@pile", Sortable(one.Pile)),
                    ("@id", one.Deposit)
                )),
            ],
            CancellationToken.None
        );

    public Task<IReadOnlyList<Movement>> ListDepositsAsync(Sweep sweep, CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE account = @account AND sweep = @number ORDER BY number",
                ("@account", sweep.Account),
                ("@number", sweep.Number)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Sweep>> ListAsync(string account, long below, int limit, CancellationToken cancellationToken) =>
        AllAsync<Sweep>(
            new(
                "SELECT record FROM wallet_sweep WHERE account = @account AND number < @below ORDER BY number DESC LIMIT @limit",
                ("@account", account),
                ("@below", below),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Sweep>> ListUnderWayAsync(string account, CancellationToken cancellationToken) =>
        AllAsync<Sweep>(
            new("SELECT record FROM wallet_sweep WHERE account = @account AND under_way ORDER BY number", ("@account", account)),
            cancellationToken
        );

    public Task<IReadOnlyList<Sweep>> ListOldestAsync(CancellationToken cancellationToken) =>
        AllAsync<Sweep>(
            new(
                """
                SELECT record FROM wallet_sweep
                WHERE (account, number) IN (SELECT account, min(number) FROM wallet_sweep WHERE under_way GROUP BY account)
                """
            ),
            cancellationToken
        );

    // The recursion hops from asset to asset in the index of piles, and so over the dust.
    // Adding zero keeps the planner from walking all of the account's deposits in order of number.
    public Task<IReadOnlyList<Movement>> ListNextAsync(CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                $"""
                WITH RECURSIVE queues (name, queue) AS (
                    SELECT name, (SELECT asset FROM wallet_movement WHERE account = name AND {Unswept} ORDER BY asset LIMIT 1)
                    FROM wallet_account
                    WHERE NOT hidden AND (SELECT 1 FROM wallet_sweep WHERE account = name ORDER BY number LIMIT 1) IS NOT NULL
                    UNION ALL
                    SELECT name, (
                        SELECT asset FROM wallet_movement WHERE account = name AND asset > queue AND {Unswept} ORDER BY asset LIMIT 1)
                    FROM queues WHERE queue IS NOT NULL)
                SELECT record FROM wallet_movement WHERE id IN (
                    SELECT (
                        SELECT id FROM wallet_movement WHERE account = name AND asset = queue AND pile = 'z' AND {Queued}
                        ORDER BY number + 0 LIMIT 1)
                    FROM queues WHERE queue IS NOT NULL)
                """
            ),
            cancellationToken
        );

    public async Task<Sweep?> FindLastAsync(string account, string place, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT record FROM wallet_sweep WHERE account = @account AND place = @place ORDER BY number DESC LIMIT 1",
            ("@account", account),
            ("@place", place)
        );
        return (await AllAsync<Sweep>(query, cancellationToken)).SingleOrDefault();
    }

    private static string Sortable(UInt256 amount)
    {
        Span<byte> bytes = stackalloc byte[UInt256.Size];
        amount.WriteBigEndian(bytes);
        return Convert.ToHexStringLower(bytes);
    }

    private (string, object?) Record(Sweep sweep) => ("@record", serializer.Serialize(sweep).ToArray());

    private async Task<IReadOnlyList<T>> AllAsync<T>(SqlStatement query, CancellationToken cancellationToken) =>
        await tables.ListAsync(
            query,
            row =>
                serializer.Deserialize<T>(new BinaryData(row.GetBlob(0))) ?? throw new InvalidOperationException("A sweep's row is empty."),
            cancellationToken
        );
}
