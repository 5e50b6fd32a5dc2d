using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>Whether a guide that has replaced node 1/3 waits for a ledger.</summary>
public sealed class LedgerFindingTests
{
    private static readonly NodeId Old = NodeId.Parse("1/1");
    private static readonly NodeId New = NodeId.Parse("1/3");
    private static readonly LedgerStatus Sound = new("hot", [Old, NodeId.Parse("1/2"), New], [], IsHandedOver: true);

    private static readonly Dictionary<string, LedgerStatus> Ledgers = new()
    {
        ["sound"] = Sound,
        ["an old node lags"] = Sound with { Lagging = [Old] },
        ["the new node lags"] = Sound with { Lagging = [New] },
        ["handing over"] = Sound with { IsHandedOver = false },
        ["handing over elsewhere"] = Sound with { IsHandedOver = false, Holders = [NodeId.Parse("2/1")] },
        ["refilling"] = Sound with { Waits = "it is busy", Refill = new(3, 10) },
        ["no majority"] = Sound with { Waits = "start them", Lagging = [Old, New], IsHandedOver = false },
        ["enclaves of 0.4.0"] = Sound with { Holders = [] },
    };

    [Theory]
    [InlineData("sound", false)]
    [InlineData("an old node lags", false)]
    [InlineData("the new node lags", true)]
    [InlineData("handing over", true)]
    [InlineData("handing over elsewhere", false)]
    [InlineData("refilling", true)]
    [InlineData("no majority", false)]
    [InlineData("enclaves of 0.4.0", false)]
    public void Guide_waits_for_what_passes(string state, bool guideWaits) =>
        Assert.Equal(guideWaits, LedgerHandOver.IsUnderWay(Ledgers[state], [New]));
}
