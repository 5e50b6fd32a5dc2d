using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Watchers, addresses and movements as rows: each is its record, beside the columns that it is found by.</summary>
internal sealed class DepositStore(ISqlTables tables, IGrainStorageSerializer serializer) : IDepositStore
{
    private readonly DepositRows _rows = new(serializer);

    public IHeldStore Held { get; } = new HeldStore(tables, serializer);

    public Task<bool> CommitAsync(WatchChange change) =>
        tables.TryWriteAsync(_rows.Guard(change.State), [.. _rows.Of(change)], CancellationToken.None);

    public Task RemoveAddressesAsync(IReadOnlyList<WatchedAddress> addresses) => WriteAsync(addresses, DepositRows.RemovalOf);

    // In one order, so that two silos which add the same addresses don't wait for each other's rows.
    public Task AddAddressesAsync(IReadOnlyList<WatchedAddress> addresses) => WriteAsync(addresses, _rows.Of);

    public Task ChangeAddressesAsync(IReadOnlyList<WatchedAddress> addresses) => WriteAsync(addresses, _rows.ChangeOf);

    // In one order, so that no two writers wait for each other.
    private Task WriteAsync(IReadOnlyList<WatchedAddress> addresses, Func<WatchedAddress, SqlStatement> statementOf) =>
        addresses.Count == 0
            ? Task.CompletedTask
            : tables.WriteAsync(
                [.. addresses.OrderBy(one => one.Address, StringComparer.Ordinal).Select(statementOf)],
                CancellationToken.None
            );

    public async Task<ChainWatchState?> FindWatchAsync(string chain, CancellationToken cancellationToken) =>
        (await AllAsync<ChainWatchState>(new("SELECT record FROM wallet_watch WHERE chain = @chain", ("@chain", chain)), cancellationToken))
            .SingleOrDefault()
            ?.Upgraded();

    public async Task<IReadOnlyList<ChainWatchState>> ListWatchesAsync(CancellationToken cancellationToken) =>
        [.. (await AllAsync<ChainWatchState>(new("SELECT record FROM wallet_watch"), cancellationToken)).Select(state => state.Upgraded())];

    public async Task<string?> FindBlockAsync(string chain, ulong number, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT hash FROM wallet_block WHERE chain = @chain AND number = @number",
            ("@chain", chain),
            ("@number", (long)number)
        );
        return (await tables.ListAsync(query, row => row.GetString(0), cancellationToken)).SingleOrDefault();
    }

    public async Task<ChainBlock?> FindBlockUpToAsync(string chain, ulong number, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT number, hash FROM wallet_block WHERE chain = @chain AND number <= @number ORDER BY number DESC LIMIT 1",
            ("@chain", chain),
            ("@number", (long)number)
        );
        return (
            await tables.ListAsync(query, row => new ChainBlock((ulong)row.GetInt64(0), row.GetString(1)), cancellationToken)
        ).SingleOrDefault();
    }

    public async Task<WatchedAddress?> FindAddressAsync(string chain, string address, string account, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT record FROM wallet_address WHERE address = @address AND chain = @chain AND account = @account",
            ("@address", address),
            ("@chain", chain),
            ("@account", account)
        );
        return (await AllAsync<WatchedAddress>(query, cancellationToken)).SingleOrDefault();
    }

    public Task<IReadOnlyList<WatchedAddress>> FindAddressesAsync(IEnumerable<string> addresses, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(
            new("SELECT record FROM wallet_address WHERE address IN"),
            addresses,
            RecordOf<WatchedAddress>,
            cancellationToken
        );

    public Task<IReadOnlyList<WatchedAddress>> FindIssuedAsync(
        string account,
        IEnumerable<string> references,
        CancellationToken cancellationToken
    ) =>
        tables.ByKeysAsync(
            new("SELECT record FROM wallet_address WHERE account = @account AND reference IN", ("@account", account)),
            references,
            RecordOf<WatchedAddress>,
            cancellationToken
        );

    public Task<IReadOnlyList<WatchedAddress>> ListAddressesAsync(
        string account,
        string afterReference,
        int limit,
        CancellationToken cancellationToken
    ) =>
        AllAsync<WatchedAddress>(
            new(
                "SELECT record FROM wallet_address WHERE account = @account AND reference > @after ORDER BY reference LIMIT @limit",
                ("@account", account),
                ("@after", afterReference),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public async Task<IReadOnlyList<string>> ListWatchedAsync(string chain, int limit, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT address FROM wallet_address WHERE chain = @chain LIMIT @limit",
            ("@chain", chain),
            ("@limit", limit)
        );
        return await tables.ListAsync(query, row => row.GetString(0), cancellationToken);
    }

    public async Task<ulong> FindDeadlineAsync(string chain, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT due FROM wallet_movement WHERE chain = @chain AND due IS NOT NULL AND state = 'final' ORDER BY due DESC LIMIT 1",
            ("@chain", chain)
        );
        return (ulong)(await tables.ListAsync(query, row => row.GetInt64(0), cancellationToken)).SingleOrDefault();
    }

    public Task<IReadOnlyList<Movement>> FindMovementsAsync(IEnumerable<string> ids, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(new("SELECT record FROM wallet_movement WHERE id IN"), ids, RecordOf<Movement>, cancellationToken);

    // The chain is compared here: in the query it would let a planner without statistics walk all of the chain's movements.
    public async Task<IReadOnlyList<Movement>> FindCoinsAsync(string chain, IEnumerable<string> coins, CancellationToken cancellationToken)
    {
        var found = await tables.ByKeysAsync(
            new("SELECT record FROM wallet_movement WHERE coin IN"),
            coins,
            RecordOf<Movement>,
            cancellationToken
        );
        return [.. found.Where(coin => coin.Chain == chain && coin.State != MovementState.Lost)];
    }

    public Task<IReadOnlyList<Movement>> ListAboveAsync(string chain, ulong height, CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE chain = @chain AND block > @height AND state <> 'lost' ORDER BY block, number",
                ("@chain", chain),
                ("@height", (long)height)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListDueAsync(string chain, ulong height, int limit, CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE chain = @chain AND due <= @height ORDER BY due, number LIMIT @limit",
                ("@chain", chain),
                ("@height", (long)height),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListHeldAsync(string account, string contract, int limit, CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                """
                SELECT record FROM wallet_movement WHERE account = @account AND kind = 'held' AND asset = @asset AND state = 'seen'
                ORDER BY block, number LIMIT @limit
                """,
                ("@account", account),
                ("@asset", contract),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListDepositsAsync(
        string account,
        MovementState? state,
        string? reference,
        long below,
        int limit,
        CancellationToken cancellationToken
    ) =>
        PageAsync(account, state, state == MovementState.Final ? " AND screening IS NULL" : "", reference, below, limit, cancellationToken);

    public Task<IReadOnlyList<Movement>> ListScreenedAsync(
        string account,
        ScreeningState state,
        string? reference,
        long below,
        int limit,
        CancellationToken cancellationToken
    ) => PageAsync(account, MovementState.Final, FilterOf(state), reference, below, limit, cancellationToken);

    public Task<IReadOnlyList<Movement>> ListChangesAsync(
        string account,
        long afterSequence,
        int limit,
        CancellationToken cancellationToken
    ) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE account = @account AND sequence > @after ORDER BY sequence LIMIT @limit",
                ("@account", account),
                ("@after", afterSequence),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListMovementsAsync(
        string account,
        ulong fromBlock,
        ulong throughBlock,
        CancellationToken cancellationToken
    ) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE account = @account AND block BETWEEN @from AND @through ORDER BY block, number",
                ("@account", account),
                ("@from", (long)Math.Min(fromBlock, long.MaxValue)),
                ("@through", (long)Math.Min(throughBlock, long.MaxValue))
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListMovementsAtAsync(
        IEnumerable<string> addresses,
        BlockRange blocks,
        CancellationToken cancellationToken
    ) =>
        tables.ByKeysAsync(
            new(
                "SELECT record FROM wallet_movement WHERE block BETWEEN @from AND @through AND address IN",
                ("@from", (long)blocks.From),
                ("@through", (long)blocks.Through)
            ),
            addresses,
            RecordOf<Movement>,
            cancellationToken
        );

    public Task<IReadOnlyList<Movement>> ListSpansAsync(string address, ulong height, CancellationToken cancellationToken) =>
        AllAsync<Movement>(
            new(
                "SELECT record FROM wallet_movement WHERE address = @address AND span >= @height",
                ("@address", address),
                ("@height", (long)height)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<SentTransaction>> FindSentAsync(
        string chain,
        IEnumerable<string> hashes,
        CancellationToken cancellationToken
    ) =>
        tables.ByKeysAsync(
            new("SELECT hash, account, internal FROM wallet_transaction WHERE chain = @chain AND hash IN", ("@chain", chain)),
            hashes,
            row => new SentTransaction(row.GetString(0), row.GetString(1), row.GetBoolean(2)),
            cancellationToken
        );

    public async Task<byte[]?> FindTransactionAsync(string chain, string hash, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT bytes FROM wallet_coin_source WHERE chain = @chain AND hash = @hash",
            ("@chain", chain),
            ("@hash", hash)
        );
        return (await tables.ListAsync(query, row => row.GetBlob(0), cancellationToken)).SingleOrDefault();
    }

    private static string FilterOf(ScreeningState state)
    {
        var screening = state == ScreeningState.Returned ? "returned" : "held";
        return $" AND screening = '{screening}' AND COALESCE(hold, '') = '{DepositRows.HoldOf(state)}'";
    }

    private Task<IReadOnlyList<Movement>> PageAsync(
        string account,
        MovementState? state,
        string screening,
        string? reference,
        long below,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var filter = $"account = @account AND kind = 'deposit' AND number < @below{screening}";
        List<(string, object?)> values = [("@account", account), ("@below", below), ("@limit", limit)];
        if (state is { } wanted)
        {
            filter += " AND state = @state";
            values.Add(("@state", DepositRows.NameOf(wanted)));
        }

        if (reference is not null)
        {
            filter += " AND reference = @reference";
            values.Add(("@reference", reference));
        }

        var query = new SqlStatement($"SELECT record FROM wallet_movement WHERE {filter} ORDER BY number DESC LIMIT @limit", [.. values]);
        return AllAsync<Movement>(query, cancellationToken);
    }

    private T RecordOf<T>(DbDataReader row) => DepositRows.RecordOf<T>(row, serializer);

    private async Task<IReadOnlyList<T>> AllAsync<T>(SqlStatement query, CancellationToken cancellationToken) =>
        await tables.ListAsync(query, RecordOf<T>, cancellationToken);
}
