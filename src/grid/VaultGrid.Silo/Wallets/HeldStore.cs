using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>The queries about held deposits.</summary>
internal sealed class HeldStore(ISqlTables tables, IGrainStorageSerializer serializer) : IHeldStore
{
    private readonly HeldSums _sums = new(tables, serializer);

    public Task<IReadOnlyList<HeldPlace>> SumAsync(string chain, IEnumerable<string> places, CancellationToken cancellationToken) =>
        _sums.ReadAsync(chain, places, cancellationToken);

    public async Task<IReadOnlyList<string>> ListCoinsAsync(string account, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT coin FROM wallet_movement WHERE account = @account AND screening = 'held' AND state <> 'lost' AND coin IS NOT NULL",
            ("@account", account)
        );
        return await tables.ListAsync(query, row => row.GetString(0), cancellationToken);
    }

    // From the oldest sweep under way on, so that it doesn't walk over all that was frozen after its sweep.
    public async Task<IReadOnlyList<Movement>> ListInSweepsAsync(string account, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            """
            SELECT record FROM wallet_movement WHERE account = @account AND screening = 'held' AND sweep IS NOT NULL
                AND sweep >= (SELECT min(number) FROM wallet_sweep WHERE account = @account AND under_way)
                AND (SELECT under_way FROM wallet_sweep WHERE account = @account AND number = wallet_movement.sweep)
            """,
            ("@account", account)
        );
        return await tables.ListAsync(query, RecordOf<Movement>, cancellationToken);
    }

    public async Task<IReadOnlyList<FrozenTrail>> TraceAsync(string chain, string? address, CancellationToken cancellationToken)
    {
        var drawnOn = new SqlStatement(
            $"""
            SELECT DISTINCT address FROM wallet_movement AS frozen
            WHERE address {(address is null ? "<>" : "=")} @address
                AND chain = @chain AND counted = 'Frozen' AND coin IS NULL AND reference IS NOT NULL
                AND (
                    SELECT 1 FROM wallet_movement
                    WHERE address = frozen.address AND block >= frozen.block AND asset = frozen.asset AND kind IN ('outgoing', 'fee')
                    ORDER BY block LIMIT 1) IS NOT NULL
            """,
            ("@chain", chain),
            ("@address", address ?? "")
        );

        // Other held deposits have paid for nothing.
        var movements = await tables.ByKeysAsync(
            new("SELECT record, counted FROM wallet_movement WHERE counted IN ('', 'Frozen', 'Moved') AND address IN"),
            await tables.ListAsync(drawnOn, row => row.GetString(0), cancellationToken),
            row => (Movement: RecordOf<Movement>(row), IsFrozen: row.GetString(1) == nameof(HoldKind.Frozen)),
            cancellationToken
        );
        return
        [
            .. movements
                .Where(one => one.Movement.Chain == chain && one.Movement.Reference is not null)
                .GroupBy(one => (one.Movement.Address, one.Movement.Asset.Contract))
                .Select(history => FrozenTrail.Of([.. history]))
                .Where(trail => trail.Moves.Count > 0),
        ];
    }

    // A return's id is return-DEPOSIT-N, and lies between these two under any collation.
    // Returns take approvals, so they are few: a join would let the planner begin with the dust.
    public Task<IReadOnlyList<string>> ListReturningAsync(IEnumerable<string> payers, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(
            new(
                """
                SELECT substr(id, 8, 32) FROM wallet_payment WHERE id > 'return' AND id < 'returo'
                    AND (SELECT screening FROM wallet_movement WHERE id = substr(wallet_payment.id, 8, 32)) = 'held' AND account IN
                """
            ),
            payers,
            row => row.GetString(0),
            cancellationToken
        );

    public async Task<Sweep?> FindSweepAsync(Movement deposit, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT record FROM wallet_sweep WHERE account = @account AND number = (SELECT sweep FROM wallet_movement WHERE id = @id)",
            ("@account", deposit.Account),
            ("@id", deposit.Id)
        );
        return (await tables.ListAsync(query, RecordOf<Sweep>, cancellationToken)).SingleOrDefault();
    }

    public Task AddNotedAsync(IEnumerable<Movement> deposits) => tables.WriteAsync([.. deposits.Select(Noted)], CancellationToken.None);

    public Task<IReadOnlyList<Movement>> FindNotedAsync(IEnumerable<string> ids, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(new("SELECT record FROM wallet_freeze WHERE deposit IN"), ids, RecordOf<Movement>, cancellationToken);

    private SqlStatement Noted(Movement deposit) =>
        new(
            """
            INSERT INTO wallet_freeze (deposit, revision, record) VALUES (@deposit, @revision, @record)
            ON CONFLICT (deposit) DO UPDATE SET revision = excluded.revision, record = excluded.record
            WHERE wallet_freeze.revision < excluded.revision
            """,
            ("@deposit", deposit.Id),
            ("@revision", (long)deposit.Freeze!.Revision),
            ("@record", serializer.Serialize(deposit).ToArray())
        );

    private T RecordOf<T>(DbDataReader row) => DepositRows.RecordOf<T>(row, serializer);
}
