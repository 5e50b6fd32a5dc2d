using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>The facts of a grid whose silos and relay are processes of their own.</summary>
public sealed class DoctorSiloTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Slow]
    public async Task Each_silo_answers_for_itself()
    {
        var options = new LocalGridOptions { Silos = 3, StepTimeout = TimeSpan.FromMinutes(3) };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Cancel);

        var hosts = (await grid.Client.GetHostsAsync(Cancel)).Value;

        Assert.Equal(3, hosts.Silos.DistinctBy(silo => silo.Name).Count());
        Assert.All(hosts.Silos, silo => Assert.Equal((hosts.Relay.Version, null, null), (silo.Version, silo.Disk, silo.Problem)));
        Assert.All(hosts.Nodes, node => Assert.NotNull(node.Machine));
    }
}
