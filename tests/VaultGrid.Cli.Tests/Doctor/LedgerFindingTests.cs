using VaultGrid.Cli.Doctor.Checks;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>What the doctor makes of a ledger, and whether a guide that has replaced node 1/3 waits for it.</summary>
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
    [InlineData("sound", "Ok", "no holder lags", false)]
    [InlineData("an old node lags", "Warning", "lags at node 1/1", false)]
    [InlineData("the new node lags", "Warning", "lags at node 1/3", true)]
    [InlineData("handing over", "Warning", "handed over", true)]
    [InlineData("handing over elsewhere", "Warning", "handed over", false)]
    [InlineData("refilling", "Warning", "3 of 10", true)]
    [InlineData("no majority", "Failed", "start them", false)]
    [InlineData("enclaves of 0.4.0", "Warning", "no ledger yet", false)]
    public void Doctor_names_the_cause_and_a_guide_waits_for_what_passes(string state, string verdict, string cause, bool guideWaits)
    {
        var finding = Assert.Single(WalletCheck.Judge(new([Ledgers[state]], [])));

        Assert.Equal((verdict, guideWaits), (finding.Verdict.ToString(), LedgerHandOver.IsUnderWay(Ledgers[state], [New])));
        Assert.Contains(cause, finding.Cause, StringComparison.Ordinal);
    }
}
