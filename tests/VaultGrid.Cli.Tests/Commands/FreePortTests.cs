using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class FreePortTests
{
    [Fact]
    public void Port_of_a_local_grid_stays_claimed_while_nobody_listens()
    {
        var port = LocalGrid.FreePort.Take();

        Assert.True(LocalGrid.FreePort.IsFree(port));
        Assert.False(PortClaims.TryClaim(port));
    }
}
