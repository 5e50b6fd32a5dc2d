using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Long lists of keys reach the databases in another form than short ones.</summary>
public sealed class AddressLookupTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task PostgreSQL_finds_the_same_in_lists_of_any_length()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        await FindsTheSameAsync(new PostgresTables(source, prepares: () => true));
    }

    [Fact]
    public async Task SQLite_finds_the_same_in_lists_of_any_length()
    {
        var directory = Directory.CreateTempSubdirectory("vgw-");
        await using (var tables = new SqliteWalletTables(Path.Combine(directory.FullName, "wallet.db")))
        {
            await tables.StartAsync(Cancellation);
            await FindsTheSameAsync(tables);
        }

        directory.Delete(recursive: true);
    }

    private static async Task FindsTheSameAsync(ISqlTables tables)
    {
        var store = new DepositStore(tables, new GridStateSerializer(GrainAssemblies.All));
        string[] wanted = ["0xAb", "007", "a\"b\\c+d", "é😀"];
        string[] others = ["0xab", "7"];
        await store.AddAddressesAsync([.. wanted.Concat(others).Select(key => new WatchedAddress("desk", "chain", key, key, "m/1", 0))]);

        foreach (var length in (int[])[4, 64, 65, 20_000])
        {
            List<string> keys = [.. Enumerable.Range(0, length - wanted.Length).Select(number => $"stranger {number}"), .. wanted];
            var watched = await store.FindAddressesAsync(keys, Cancellation);
            var issued = await store.FindIssuedAsync("desk", keys, Cancellation);

            Assert.Equal(wanted.Order(), watched.Select(one => one.Address).Order());
            Assert.Equal(wanted.Order(), issued.Select(one => one.Address).Order());
        }
    }
}
