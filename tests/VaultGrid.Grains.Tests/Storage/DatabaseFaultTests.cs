using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Orleans.Serialization;

namespace VaultGrid.Grains.Tests.Storage;

public sealed class DatabaseFaultTests
{
    [Fact]
    public async Task What_the_database_throws_reaches_other_silos_and_relays_as_a_fault_that_passes()
    {
        await using var site = await VaultSite.StartAsync(1, VaultSite.OnPostgres);
        await using var relay = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var (silo, starting) = (
            site.Service<Serializer>(),
            new PostgresException("the database system is starting up", "FATAL", "FATAL", "57P03")
        );
        foreach (
            var thrown in (Exception[])
                [starting, new NpgsqlException("broken", new IOException()), new OrleansException("of storage", starting)]
        )
        {
            // From a request's silo to the bridge's, and on.
            var passed = silo.SerializeToArray(silo.Deserialize<Exception>(silo.SerializeToArray(thrown)));
            Assert.True(relay.GetRequiredService<Serializer>().Deserialize<Exception>(passed)!.MayPass());
        }
    }
}
