using Npgsql;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.Events;

public sealed class PostgresEventStoreTests : EventStoreTests
{
    private NpgsqlDataSource _source = null!;

    [Fact]
    public async Task Event_that_commits_late_holds_up_nobody_and_is_not_skipped()
    {
        await using var connection = await _source.OpenConnectionAsync(Cancellation);
        await using var slow = await connection.BeginTransactionAsync(Cancellation);
        var statement = EventRows.Insert(Alarm("slow"), Serializer);
#pragma warning disable CA2100 // The product's constant.
        await using var insert = new NpgsqlCommand(statement.Sql, connection);
#pragma warning restore CA2100
        foreach (var (name, value) in statement.Parameters)
            insert.Parameters.AddWithValue(name, value!);
        await insert.ExecuteNonQueryAsync(Cancellation);

        await AppendAsync("quick");
        var first = (await ListAsync(null)).Value;
        Assert.Equal("quick", Assert.Single(first.Events).Account);

        await slow.CommitAsync(Cancellation);
        Assert.Equal("slow", Assert.Single((await ListAsync(first.Next)).Value.Events).Account);
    }

    private protected override async Task<ISqlTables> OpenAsync() => new PostgresTables(_source = await SharedPostgres.OpenDatabaseAsync());

    private protected override async Task CloseAsync() => await _source.DisposeAsync();
}
