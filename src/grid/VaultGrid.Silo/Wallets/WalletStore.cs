using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Accounts and payments as rows: each is its record in the form of grain state, beside the columns that it is found by.</summary>
internal sealed class WalletStore(ISqlTables tables, IGrainStorageSerializer serializer) : IWalletStore
{
    private static readonly SqlInsert Payments = new(
        "wallet_payment (account, id, number, state, under_way, booked_to, final_block, record)",
        "@account, @id, @number, @state, @under_way, @booked_to, NULLIF(@final_block, -1), @record",
        """
        ON CONFLICT (account, id) DO UPDATE
        SET number = excluded.number, state = excluded.state, under_way = excluded.under_way,
            booked_to = excluded.booked_to, final_block = excluded.final_block, record = excluded.record
        """
    );

    private static readonly SqlInsert Batches = new(
        "wallet_batch (account, id, record)",
        "@account, lower(@id), @record",
        "ON CONFLICT (account, id) DO UPDATE SET record = excluded.record"
    );

    private static readonly SqlInsert Transactions = new(
        "wallet_transaction (chain, hash, account)",
        "@chain, @hash, @account",
        SqlInsert.KeepFirst
    );

    private static readonly SqlInsert Requests = new(
        "wallet_request (request, account, number)",
        "@request, @account, @number",
        SqlInsert.KeepFirst
    );

    /// <summary>Adds an account, unless its name or place is taken.</summary>
    public static SqlStatement Insert(WalletAccount account, string place, IGrainStorageSerializer serializer) =>
        new(
            """
            INSERT INTO wallet_account (name, place, hidden, version, record) VALUES (@name, @place, @hidden, 0, @record)
            ON CONFLICT DO NOTHING
            """,
            ("@name", account.Name),
            ("@place", place),
            ("@hidden", account.Parent is not null),
            ("@record", serializer.Serialize(account).ToArray())
        );

    public Task AddAsync(WalletAccount account, string place) =>
        tables.TryWriteAsync(Insert(account, place, serializer), [], CancellationToken.None);

    public async Task<WalletAccount?> CommitAsync(AccountChange change)
    {
        var account = change.Account with { Version = RandomIds.NextMark() };
        var guard = new SqlStatement(
            "UPDATE wallet_account SET version = @version, watched = @watched, record = @record WHERE name = @name AND version = @before",
            ("@name", account.Name),
            ("@before", change.Account.Version),
            ("@version", account.Version),
            ("@watched", account is not { WatchedUntil: null, Alarm: null, Untold.IsEmpty: true }),
            Record(account)
        );
        List<SqlStatement> statements =
        [
            .. change
                .Payments.GroupBy(payment => payment.Id, (_, states) => states.Last())
                .SelectMany(payment => Statements(payment, change.Noted.Contains(payment.Id))),
            .. Statements(change.Batch),
            .. change.Notes.Select(NoteRows.Insert),
            .. change.Events.Select(news => EventRows.Insert(news, serializer)),
        ];
        if (change.Place is { } place)
            statements.Add(new("UPDATE wallet_account SET place = @place WHERE name = @name", ("@place", place), ("@name", account.Name)));
        return await tables.TryWriteAsync(guard, statements, CancellationToken.None) ? account : null;
    }

    public async Task<IReadOnlyList<byte[]>> ListNotesAsync(
        string ledger,
        NotePlace from,
        int limit,
        CancellationToken cancellationToken
    ) => await tables.ListAsync(NoteRows.List(ledger, from, limit), row => row.GetBlob(0), cancellationToken);

    public async Task<long> FindJournalEndAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        (await tables.ListAsync(NoteRows.JournalEnd(cluster), row => row.GetInt64(0), cancellationToken)).SingleOrDefault();

    public Task<bool> AddJournalAsync(ClusterId cluster, long before, long after, IReadOnlyList<StoredNote> notes) =>
        tables.TryWriteAsync(NoteRows.MoveJournalEnd(cluster, before, after), [.. notes.Select(NoteRows.Insert)], CancellationToken.None);

    public async Task<bool> ClaimAsync(WalletAccount account, string hash)
    {
        if (await tables.TryWriteAsync(Claim(account.Chain, hash, account.Name), [], CancellationToken.None))
            return true;
        var first = new SqlStatement(
            "SELECT record FROM wallet_transaction JOIN wallet_account ON name = account WHERE chain = @chain AND hash = @hash",
            ("@chain", account.Chain),
            ("@hash", hash)
        );
        return (await OneAsync<WalletAccount>(first, CancellationToken.None))?.Name == account.Name;
    }

    public Task<IReadOnlyList<WalletAccount>> ListAtAsync(string chain, string address, CancellationToken cancellationToken) =>
        AllAsync<WalletAccount>(AccountsAt(chain, address, except: ""), cancellationToken);

    public Task<IReadOnlyList<WalletAccount>> ListSiblingsAsync(WalletAccount account, CancellationToken cancellationToken) =>
        AllAsync<WalletAccount>(AccountsAt(account.Chain, account.Address, except: account.Name), cancellationToken);

    public Task<WalletAccount?> FindAccountAsync(string name, CancellationToken cancellationToken) =>
        OneAsync<WalletAccount>(new("SELECT record FROM wallet_account WHERE name = @name", ("@name", name)), cancellationToken);

    public async Task<long?> FindVersionAsync(string name, CancellationToken cancellationToken)
    {
        var query = new SqlStatement("SELECT version FROM wallet_account WHERE name = @name", ("@name", name));
        return await tables.ListAsync(query, row => row.GetInt64(0), cancellationToken) is [var version] ? version : null;
    }

    public Task<IReadOnlyList<WalletAccount>> ListAccountsAsync(string after, int limit, CancellationToken cancellationToken) =>
        AllAsync<WalletAccount>(
            new(
                "SELECT record FROM wallet_account WHERE name > @after AND NOT hidden ORDER BY name LIMIT @limit",
                ("@after", after),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<WalletAccount>> ListBusyAsync(CancellationToken cancellationToken) =>
        AllAsync<WalletAccount>(
            new(
                """
                SELECT record FROM wallet_account
                WHERE name IN (SELECT account FROM wallet_payment WHERE under_way UNION SELECT name FROM wallet_account WHERE watched)
                """
            ),
            cancellationToken
        );

    public Task<Payment?> FindPaymentAsync(string account, string id, CancellationToken cancellationToken) =>
        OneAsync<Payment>(
            new("SELECT record FROM wallet_payment WHERE account = @account AND id = @id", ("@account", account), ("@id", id)),
            cancellationToken
        );

    public Task<Payment?> FindPaymentInAnyCaseAsync(string account, string id, CancellationToken cancellationToken) =>
        OneAsync<Payment>(
            new(
                "SELECT record FROM wallet_payment WHERE account = @account AND lower(id) = lower(@id)",
                ("@account", account),
                ("@id", id)
            ),
            cancellationToken
        );

    public Task<Payment?> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        OneAsync<Payment>(
            new(
                "SELECT record FROM wallet_request JOIN wallet_payment USING (account, number) WHERE request = @request",
                ("@request", request.ToString())
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Payment>> ListPaymentsAsync(string account, long below, int limit, CancellationToken cancellationToken) =>
        AllAsync<Payment>(
            new(
                "SELECT record FROM wallet_payment WHERE account = @account AND number < @below ORDER BY number DESC LIMIT @limit",
                ("@account", account),
                ("@below", below),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Payment>> ListPaymentsAsync(
        string account,
        PaymentState state,
        long below,
        int limit,
        CancellationToken cancellationToken
    ) =>
        AllAsync<Payment>(
            new(
                """
                SELECT record FROM wallet_payment WHERE account = @account AND state = @state AND number < @below
                ORDER BY number DESC LIMIT @limit
                """,
                ("@account", account),
                ("@state", (int)state),
                ("@below", below),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Payment>> ListEndedFromAsync(string account, ulong block, CancellationToken cancellationToken) =>
        AllAsync<Payment>(
            new(
                """
                WITH ended AS MATERIALIZED (SELECT account, record FROM wallet_payment WHERE booked_to = @booked_to AND final_block >= @block)
                SELECT record FROM ended WHERE account = @account
                """,
                BookedTo(account),
                ("@block", (long)block),
                ("@account", account)
            ),
            cancellationToken
        );

    public Task<PayoutBatch?> FindBatchAsync(string account, string id, CancellationToken cancellationToken) =>
        OneAsync<PayoutBatch>(
            new("SELECT record FROM wallet_batch WHERE account = @account AND id = lower(@id)", ("@account", account), ("@id", id)),
            cancellationToken
        );

    public Task<IReadOnlyList<Payment>> ListUnderWayAsync(string account, CancellationToken cancellationToken) =>
        AllAsync<Payment>(
            new("SELECT record FROM wallet_payment WHERE account = @account AND under_way", ("@account", account)),
            cancellationToken
        );

    public async Task<IReadOnlyDictionary<PaymentState, long>> CountUnderWayAsync(CancellationToken cancellationToken)
    {
        var query = new SqlStatement("SELECT state, count(*) FROM wallet_payment WHERE under_way GROUP BY state");
        return (await tables.ListAsync(query, row => ((PaymentState)row.GetInt32(0), row.GetInt64(1)), cancellationToken)).ToDictionary();
    }

    // An empty list of keys would find nothing, and no account has an empty name.
    public Task<IReadOnlyList<Payment>> ListWaitingAsync(IEnumerable<string> exceptAccounts, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(
            new(
                """
                SELECT record FROM wallet_payment AS waiting
                WHERE under_way
                    AND (state <> @included
                        OR number = (SELECT min(number) FROM wallet_payment WHERE account = waiting.account AND state = @included))
                    AND account NOT IN
                """,
                ("@included", (int)PaymentState.Included)
            ),
            exceptAccounts.DefaultIfEmpty(""),
            RecordOf<Payment>,
            cancellationToken
        );

    public Task<IReadOnlyList<WalletAccount>> ListBackloggedAsync(int payments, CancellationToken cancellationToken) =>
        AllAsync<WalletAccount>(
            new(
                """
                SELECT record FROM wallet_account
                WHERE name IN (
                    SELECT account FROM wallet_payment WHERE under_way AND state <> @included GROUP BY account HAVING count(*) >= @payments)
                """,
                ("@included", (int)PaymentState.Included),
                ("@payments", payments)
            ),
            cancellationToken
        );

    // '!' follows the blank, so the range has just the places that begin with this chain and address.
    private static SqlStatement AccountsAt(string chain, string address, string except) =>
        new(
            "SELECT record FROM wallet_account WHERE place > @after AND place < @before AND name <> @name",
            ("@after", $"{chain} {address} "),
            ("@before", $"{chain} {address}!"),
            ("@name", except)
        );

    // ACCOUNT_INDEX pays from a deposit address of ACCOUNT.
    private static (string, object?) BookedTo(string account) => ("@booked_to", account.Split('_')[0]);

    private static SqlStatement Claim(string chain, string hash, string account) =>
        Transactions.Row(("@chain", chain), ("@hash", hash), ("@account", account));

    private IEnumerable<SqlStatement> Statements(PayoutBatch? batch)
    {
        if (batch is null)
            yield break;
        yield return Batches.Row(("@account", batch.Account), ("@id", batch.Id), Record(batch));
    }

    private IEnumerable<SqlStatement> Statements(Payment payment, bool isNoted)
    {
        yield return Payments.Row(
            ("@account", payment.Account),
            ("@id", payment.Id),
            ("@number", payment.Number),
            ("@state", (int)payment.State),
            ("@under_way", !payment.HasEnded()),
            BookedTo(payment.Account),
            ("@final_block", payment.HasEnded() && payment.Receipt is { } receipt ? (long)receipt.BlockNumber : -1L),
            Record(payment)
        );
        foreach (var hash in isNoted ? payment.Versions.Select(version => version.Hash).OfType<string>() : HashesToClaim(payment))
        {
            yield return Claim(payment.Chain, hash, payment.Account);
            if (payment.Sweep is not null)
                yield return new(
                    "UPDATE wallet_transaction SET internal = true WHERE chain = @chain AND hash = @hash",
                    ("@chain", payment.Chain),
                    ("@hash", hash)
                );
        }

        // It has ended, or a permit without a screener has let it through.
        if (payment is { State: PaymentState.Dropped or PaymentState.AwaitsNode, Screening: { State: ScreeningState.Waiting } unanswered })
            yield return ScreeningStore.Withdraw(unanswered);
        if (payment.Pending()?.RequestId is not { } request)
            yield break;

        // A batch's request leads to its first payout.
        if (payment is { Batch: { } batch, Versions.Length: 1 })
            request = batch.Request;
        yield return Requests.Row(("@request", request.ToString()), ("@account", payment.Account), ("@number", payment.Number));
    }

    // What is about to be sent, and what comes back from the journal as sent, by its hash alone.
    private static IEnumerable<string> HashesToClaim(Payment payment) =>
        payment.State switch
        {
            PaymentState.AwaitsNode => [payment.LastSigned()!.Hash!],
            PaymentState.Sent when payment.Batch?.Carrier is null || payment.Batch.Carrier == payment.Id => payment
                .Versions.Where(version => version.Raw.IsEmpty)
                .Select(version => version.Hash)
                .OfType<string>(),
            _ => [],
        };

    private (string, object?) Record<T>(T record) => ("@record", serializer.Serialize(record).ToArray());

    private async Task<T?> OneAsync<T>(SqlStatement query, CancellationToken cancellationToken) =>
        (await AllAsync<T>(query, cancellationToken)).SingleOrDefault();

    private async Task<IReadOnlyList<T>> AllAsync<T>(SqlStatement query, CancellationToken cancellationToken) =>
        await tables.ListAsync(query, RecordOf<T>, cancellationToken);

    private T RecordOf<T>(DbDataReader row) => DepositRows.RecordOf<T>(row, serializer);
}
