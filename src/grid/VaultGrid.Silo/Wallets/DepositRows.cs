using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>The statements that write a watcher's step.</summary>
internal sealed class DepositRows(IGrainStorageSerializer serializer)
{
    // Hashes below the final block tell how deep a reorganisation went.
    private const long KeptBelowFinal = 10_000;

    public static string NameOf(MovementState state) =>
        state switch
        {
            MovementState.Seen => "seen",
            MovementState.Final => "final",
            _ => "lost",
        };

    /// <summary>The column <c>hold</c>: empty unless a deposit in this state keeps only its own amount.</summary>
    public static string HoldOf(ScreeningState? state) =>
        state is ScreeningState.Blocked or ScreeningState.Frozen ? state.Value.Name() : "";

    public static T RecordOf<T>(DbDataReader row, IGrainStorageSerializer serializer) =>
        serializer.Deserialize<T>(new BinaryData(row.GetBlob(0))) ?? throw new InvalidOperationException("A row of the wallet is empty.");

    /// <summary>Changes a row only for who has read the version before.</summary>
    public SqlStatement Guard(ChainWatchState state) =>
        new(
            state.Version == 1
                ? "INSERT INTO wallet_watch (chain, version, record) VALUES (@chain, @version, @record) ON CONFLICT DO NOTHING"
                : "UPDATE wallet_watch SET version = @version, record = @record WHERE chain = @chain AND version = @version - 1",
            ("@chain", state.Chain),
            ("@version", state.Version),
            Record(state)
        );

    public IEnumerable<SqlStatement> Of(WatchChange change) =>
        [
            .. change.Blocks.Select(block => KeptOf(change.State.Chain, block)),
            .. BlocksOf(change.Before, change.State),
            .. change.Addresses.Select(Of),
            .. change.Payers.Select(payer => WalletStore.Insert(payer.Account, payer.Place, serializer)),
            .. change.Movements.Select(Of),
            .. change.Cases.Select(deposit => ScreeningStore.Put(deposit, serializer)),
            .. from lost in change.Movements
            where lost is { State: MovementState.Lost, Finalised: not null } && lost.Screening?.Holds() is true
            select ScreeningStore.Withdraw(lost.Screening!),
            .. change.Sources.Select(source => SourceOf(change.State.Chain, source.Key, source.Value)),
            .. change.Events.Select(news => EventRows.Insert(news, serializer)),
        ];

    public SqlStatement Of(WatchedAddress address) =>
        new(
            """
            INSERT INTO wallet_address (address, chain, account, reference, record)
            VALUES (@address, @chain, @account, NULLIF(@reference, ''), @record) ON CONFLICT DO NOTHING
            """,
            ("@address", address.Address),
            ("@chain", address.Chain),
            ("@account", address.Account),
            ("@reference", address.Reference ?? ""),
            Record(address)
        );

    public static SqlStatement RemovalOf(WatchedAddress address) =>
        new(
            "DELETE FROM wallet_address WHERE account = @account AND reference = @reference",
            ("@account", address.Account),
            ("@reference", address.Reference)
        );

    public SqlStatement ChangeOf(WatchedAddress address) =>
        new(
            "UPDATE wallet_address SET record = @record WHERE address = @address AND chain = @chain AND account = @account",
            ("@address", address.Address),
            ("@chain", address.Chain),
            ("@account", address.Account),
            Record(address)
        );

    private static IEnumerable<SqlStatement> BlocksOf(ChainWatchState before, ChainWatchState state)
    {
        (string, object?) chain = ("@chain", state.Chain),
            tip = ("@tip", (long)state.Tip.Number);
        if (state.Tip.Number <= before.Tip.Number)
            yield return new("DELETE FROM wallet_block WHERE chain = @chain AND number > @tip", chain, tip);
        yield return new(
            """
            INSERT INTO wallet_block (chain, number, hash) VALUES (@chain, @tip, @hash)
            ON CONFLICT (chain, number) DO UPDATE SET hash = excluded.hash
            """,
            chain,
            tip,
            ("@hash", state.Tip.Hash)
        );
        if (state.Final == before.Final)
            yield break;
        yield return new(
            "DELETE FROM wallet_block WHERE chain = @chain AND number < @oldest",
            chain,
            ("@oldest", (long)state.Final - KeptBelowFinal)
        );
    }

    private static SqlStatement KeptOf(string chain, ChainBlock block) =>
        new(
            "INSERT INTO wallet_block (chain, number, hash) VALUES (@chain, @number, @hash) ON CONFLICT DO NOTHING",
            ("@chain", chain),
            ("@number", (long)block.Number),
            ("@hash", block.Hash)
        );

    private static SqlStatement SourceOf(string chain, string hash, byte[] bytes) =>
        new(
            "INSERT INTO wallet_coin_source (chain, hash, bytes) VALUES (@chain, @hash, @bytes) ON CONFLICT DO NOTHING",
            ("@chain", chain),
            ("@hash", hash),
            ("@bytes", bytes)
        );

    private static string NameOf(MovementKind kind) =>
        kind switch
        {
            MovementKind.Deposit => "deposit",
            MovementKind.Internal => "internal",
            MovementKind.Outgoing => "outgoing",
            _ => "fee",
        };

    private static string NameOf(Screening? screening) =>
        screening?.State switch
        {
            not null when screening.Holds() => "held",
            ScreeningState.Returned => "returned",
            _ => "",
        };

    // A null parameter has no type, which PostgreSQL needs to prepare a statement: NULLIF makes the nulls.
    private SqlStatement Of(Movement movement) =>
        new(
            """
            INSERT INTO wallet_movement
                (id, chain, account, number, sequence, kind, state, address, reference, asset, block, due, coin, spent_in, span,
                screening, hold, swept, record)
            VALUES
                (@id, @chain, @account, @number, @sequence, @kind, @state, @address, NULLIF(@reference, ''), @asset, @block,
                NULLIF(@due, -1), NULLIF(@coin, ''), NULLIF(@spent_in, -1), NULLIF(@span, -1), NULLIF(@screening, ''),
                NULLIF(@hold, ''), @swept, @record)
            ON CONFLICT (id) DO UPDATE SET
                sequence = excluded.sequence, kind = excluded.kind, state = excluded.state, block = excluded.block, due = excluded.due,
                spent_in = excluded.spent_in, span = excluded.span, screening = excluded.screening, hold = excluded.hold,
                swept = excluded.swept, record = excluded.record
            """,
            ("@id", movement.Id),
            ("@chain", movement.Chain),
            ("@account", movement.Account),
            ("@number", movement.Number),
            ("@sequence", movement.Sequence),
            ("@kind", movement.IsHeld is true ? "held" : NameOf(movement.Kind)),
            ("@state", NameOf(movement.State)),
            ("@address", movement.Address),
            ("@reference", movement.Reference ?? ""),
            ("@asset", movement.Asset.Contract ?? ""),
            ("@block", (long)movement.Block.Number),
            ("@due", (long?)movement.Due ?? -1),
            ("@coin", movement.Output is null ? "" : movement.Coin),
            ("@spent_in", (long?)movement.SpentIn ?? -1),
            ("@span", (long?)movement.Span?.Through ?? -1),
            ("@screening", NameOf(movement.Screening)),
            ("@hold", HoldOf(movement.Screening?.IsFrozen() is true ? ScreeningState.Frozen : movement.Screening?.State)),
            ("@swept", movement.Freeze is { IsSwept: true }),
            Record(movement)
        );

    private (string, object?) Record<T>(T record) => ("@record", serializer.Serialize(record).ToArray());
}
