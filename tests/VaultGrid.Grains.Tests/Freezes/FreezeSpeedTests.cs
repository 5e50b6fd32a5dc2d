using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

[OnLoop, Long]
public sealed class FreezeSpeedTests : SimulatedDeskTests
{
    [Theory]
    [InlineData("schnorr", true), InlineData("schnorr", false), InlineData("schnorr+four-holders", true), InlineData("cluster-key", true)]
    public async Task Silo_stops_within_a_second_while_all_holders_hang(string features, bool asAdmin)
    {
        await OpenAsync(features);
        var (estate, world, cancellation) = (Scene.Estate, Scene.World, VaultSite.Cancellation);
        var (admin, (policy, _)) = (estate.Admins.Papers.Admins[2], await Scene.Key.DescribeAsync(estate.Home));
        var grid = asAdmin ? estate.Home.GridFor(admin.Identity, world.Clock) : estate.Home.Grid;
        foreach (var enclave in estate.Enclaves)
            enclave.Pause();

        var begun = world.Now;
        var found = Assert.Single((await grid.FindFreezableKeysAsync(policy.KeyId.ToString(), cancellation)).Value.Items);
        var freezing = grid.FreezeKeyAsync(found.Clusters[0], found.Key, FreezeSubmission.Of(admin.Freeze(found.Key)), cancellation);
        await Task.Delay(TimeSpan.FromMilliseconds(500), world.Clock, cancellation);

        Assert.Single(Assert.Single((await grid.FindFreezableKeysAsync(found.Key.ToString(), cancellation)).Value.Items).Freezes);
        Assert.InRange(world.Now - begun, TimeSpan.Zero, TimeSpan.FromSeconds(1));
        Assert.False(freezing.IsCompleted);
        foreach (var enclave in estate.Enclaves)
            enclave.Resume();
        await freezing.OrSetback();
    }
}
