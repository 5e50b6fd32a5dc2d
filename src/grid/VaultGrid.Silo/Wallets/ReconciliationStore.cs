using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Reconciliations as rows. <c>alarm</c> marks an account's last finished one, if it has a difference.</summary>
internal sealed class ReconciliationStore(ISqlTables tables, IGrainStorageSerializer serializer) : IReconciliationStore
{
    public Task AddAsync(Reconciliation begun) =>
        tables.TryWriteAsync(
            new(
                """
                INSERT INTO wallet_reconciliation (account, number, started, under_way, alarm, record)
                VALUES (@account, @number, @started, TRUE, FALSE, @record) ON CONFLICT DO NOTHING
                """,
                ("@account", begun.Account),
                ("@number", begun.Number),
                ("@started", begun.Started.ToUnixTimeMilliseconds()),
                ("@record", serializer.Serialize(begun).ToArray())
            ),
            [],
            CancellationToken.None
        );

    public Task<bool> CommitAsync(Reconciliation changed, IReadOnlyList<NewEvent> events)
    {
        var endAlarm = new SqlStatement(
            "UPDATE wallet_reconciliation SET alarm = FALSE WHERE account = @account AND number = @number - 1",
            ("@account", changed.Account),
            ("@number", changed.Number)
        );
        return tables.TryWriteAsync(
            new(
                """
                UPDATE wallet_reconciliation SET under_way = @under_way, alarm = @alarm, record = @record
                WHERE account = @account AND number = @number AND under_way
                """,
                ("@account", changed.Account),
                ("@number", changed.Number),
                ("@under_way", changed.Finished is null),
                ("@alarm", changed.HasDifference()),
                ("@record", serializer.Serialize(changed).ToArray())
            ),
            changed.Finished is null ? [] : [endAlarm, .. events.Select(news => EventRows.Insert(news, serializer))],
            CancellationToken.None
        );
    }

    public async Task<IReadOnlyList<Reconciliation>> ListAsync(
        string account,
        long below,
        int limit,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            new(
                "SELECT record FROM wallet_reconciliation WHERE account = @account AND number < @below ORDER BY number DESC LIMIT @limit",
                ("@account", account),
                ("@below", below),
                ("@limit", limit)
            ),
            Record<Reconciliation>,
            cancellationToken
        );

    public async Task<IReadOnlyList<Reconciliation>> ListOpenAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(
            new("SELECT record FROM wallet_reconciliation WHERE under_way OR alarm"),
            Record<Reconciliation>,
            cancellationToken
        );

    // By the index of listed accounts: that of places also has a hidden account for each address that was ever swept.
    public async Task<IReadOnlyList<string>> ListDueAsync(string chain, DateTimeOffset since, CancellationToken cancellationToken) =>
        await tables.ListAsync(
            new(
                """
                SELECT name FROM wallet_account
                WHERE NOT hidden AND name > '' AND substr(place, 1, length(@start)) = @start
                  AND EXISTS (SELECT 1 FROM wallet_address WHERE account = name)
                  AND COALESCE((SELECT started FROM wallet_reconciliation WHERE account = name ORDER BY number DESC LIMIT 1), 0) < @since
                """,
                ("@start", $"{chain} "),
                ("@since", since.ToUnixTimeMilliseconds())
            ),
            row => row.GetString(0),
            cancellationToken
        );

    // The accounts of its deposit addresses are named ACCOUNT_INDEX, and '`' follows the underscore.
    public async Task<IReadOnlyList<Payment>> ListPaymentsAsync(
        string account,
        ulong fromBlock,
        ulong throughBlock,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            new(
                """
                SELECT record FROM wallet_payment WHERE under_way AND (account = @account OR (account > @after AND account < @before))
                UNION ALL
                SELECT record FROM wallet_payment WHERE booked_to = @account AND final_block BETWEEN @from AND @through AND NOT under_way
                """,
                ("@account", account),
                ("@after", $"{account}_"),
                ("@before", $"{account}`"),
                ("@from", (long)fromBlock),
                ("@through", (long)throughBlock)
            ),
            row => Record<Payment>(row).WithoutBytes(),
            cancellationToken
        );

    public async Task<IReadOnlyList<Payment>> ListAddressPaymentsAsync(
        string account,
        (string Account, long Number) after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            new(
                """
                SELECT record FROM wallet_payment WHERE (account, number) > (@after, @number) AND account < @before
                ORDER BY account, number LIMIT @limit
                """,
                ("@after", after.Account),
                ("@number", after.Number),
                ("@before", $"{account}`"),
                ("@limit", limit)
            ),
            row => Record<Payment>(row).WithoutBytes(),
            cancellationToken
        );

    private T Record<T>(System.Data.Common.DbDataReader row) =>
        serializer.Deserialize<T>(new BinaryData(row.GetBlob(0))) ?? throw new InvalidOperationException("A row of the wallet is empty.");
}
