using VaultGrid.Engine.Tests.Hosting;
using VaultGrid.Silo.Hosting;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Engine.Tests.Placement;

/// <summary>Several silos: a grain that fronts an enclave runs where that enclave is attached, and nowhere else.</summary>
public sealed class PlacementTests
{
    [Fact]
    public async Task A_grain_with_an_enclave_lives_on_the_silo_that_the_enclave_is_attached_to()
    {
        await using var server = await PostgresServer.StartAsync();
        var connection = await server.CreateDatabaseAsync("placement");
        await using var a = await StartAsync(connection, "a", "1/1", "1/2");
        await using var c = await StartAsync(connection, "c");
        await using (var b = await StartAsync(connection, "b", "1/3"))
        {
            foreach (var caller in (TestSilo[])[a, b, c])
            {
                Assert.Equal("a", await WhereAsync(caller, "1/1"));
                Assert.Equal("a", await WhereAsync(caller, "1/2"));
                Assert.Equal("b", await WhereAsync(caller, "1/3"));
            }

            await Assert.ThrowsAnyAsync<OrleansException>(() => a.Grains.GetGrain<IWhereGrain>("9/9").Where());
        }

        // Its silo is gone: refused, until another has the enclave.
        await Assert.ThrowsAnyAsync<OrleansException>(() => c.Grains.GetGrain<IWhereGrain>("1/3").Where());
        await using var d = await StartAsync(connection, "d", "1/3");
        Assert.Equal("d", await WhereAsync(c, "1/3"));
        Assert.Equal("d", await WhereAsync(a, "1/3"));
    }

    private static Task<TestSilo> StartAsync(string connection, string name, params string[] enclaves) =>
        TestSilo.StartAsync(
            options =>
            {
                options.Storage = new StorageOptions { Kind = "postgres", Connection = connection };
                (options.SiloPort, options.GatewayPort) = (FreePort.Take(), 0);
                options.AttachedGrains.Add(typeof(WhereGrain));
                foreach (var enclave in enclaves)
                {
                    options.Enclaves.Add(enclave);
                }
            },
            name
        );

    // A silo learns of another's enclaves some moments after it has joined; until then there is no place.
    private static Task<string> WhereAsync(TestSilo caller, string key) => Wait.ForAsync($"a place for {key}", async () =>
        {
            try
            {
                return await caller.Grains.GetGrain<IWhereGrain>(key).Where();
            }
            catch (OrleansException)
            {
                return null;
            }
        });
}
