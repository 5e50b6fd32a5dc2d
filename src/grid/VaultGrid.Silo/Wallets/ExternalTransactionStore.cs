using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Strangers as rows. The stage is 0 when one is found, 1 when it holds an order, 2 when explained and 3 when adopted.</summary>
internal sealed class ExternalTransactionStore(ISqlTables tables, IGrainStorageSerializer serializer) : IExternalTransactionStore
{
    public Task PutAsync(string account, IEnumerable<Stranger> strangers) =>
        strangers.Select(stranger => Put(account, stranger)).ToList() is [_, ..] rows
            ? tables.WriteAsync(rows, CancellationToken.None)
            : Task.CompletedTask;

    // '.' follows the hyphen, so the range has just the places of this hash.
    public Task<IReadOnlyList<Stranger>> FindAsync(string account, string hash) =>
        SelectAsync(account, "place > @after AND place < @before ORDER BY place", ("@after", $"{hash}-"), ("@before", $"{hash}."));

    public Task<IReadOnlyList<Stranger>> ListPayingAsync(string account, string payee) =>
        SelectAsync(account, "stage IN (0, 1) AND payee = @payee", ("@payee", payee));

    public Task<IReadOnlyList<Stranger>> ListAsync(string account, string afterPlace, int limit) =>
        SelectAsync(account, "stage < 2 AND place > @after ORDER BY place LIMIT @limit", ("@after", afterPlace), ("@limit", limit));

    public Task<IReadOnlyList<Stranger>> ListHoldingAsync(string account, int limit) =>
        SelectAsync(account, "stage = 1 LIMIT @limit", ("@limit", limit));

    private static int StageOf(Stranger stranger) =>
        stranger switch
        {
            { PaidId: not null } => 3,
            { IsExplained: true } => 2,
            { HeldId: not null } => 1,
            _ => 0,
        };

    private SqlStatement Put(string account, Stranger stranger) =>
        new(
            """
            INSERT INTO wallet_stranger (account, place, payee, stage, record) VALUES (@account, @place, @payee, @stage, @record)
            ON CONFLICT (account, place) DO UPDATE SET stage = excluded.stage, record = excluded.record
            WHERE wallet_stranger.stage < excluded.stage
            """,
            ("@account", account),
            ("@place", stranger.Place()),
            ("@payee", stranger.Terms.To),
            ("@stage", StageOf(stranger)),
            ("@record", serializer.Serialize(stranger).ToArray())
        );

    private async Task<IReadOnlyList<Stranger>> SelectAsync(string account, string condition, params (string, object?)[] parameters) =>
        await tables.ListAsync(
            new($"SELECT record FROM wallet_stranger WHERE account = @account AND {condition}", [("@account", account), .. parameters]),
            row =>
                serializer.Deserialize<Stranger>(new BinaryData(row.GetBlob(0)))
                ?? throw new InvalidOperationException("A stranger's row is empty."),
            CancellationToken.None
        );
}
