using VaultGrid.Grains.Checks;

namespace VaultGrid.Grains.Tests.Checks;

public sealed class LedgerCheckTests
{
    private static readonly NodeId Node = NodeId.Parse("1/3");
    private static readonly LedgerReport Sound = new("hot") { Holders = [Node], IsHandedOver = true };

    private static readonly Dictionary<string, LedgerReport> Ledgers = new()
    {
        ["sound"] = Sound,
        ["a node lags"] = Sound with { Lagging = [Node] },
        ["handing over"] = Sound with { IsHandedOver = false },
        ["refilling"] = Sound with { Waits = "it is busy", Refill = new(3, 10) },
        ["no majority"] = Sound with { Waits = "start them", Lagging = [Node], IsHandedOver = false },
        ["enclaves of 0.4.0"] = Sound with { Holders = [] },
    };

    [Theory]
    [InlineData("sound", null, "")]
    [InlineData("a node lags", CheckLevel.Warning, "lags at node 1/3")]
    [InlineData("handing over", CheckLevel.Warning, "handed over")]
    [InlineData("refilling", CheckLevel.Warning, "3 of 10")]
    [InlineData("no majority", CheckLevel.Failed, "start them")]
    [InlineData("enclaves of 0.4.0", CheckLevel.Warning, "no ledger yet")]
    public void Finding_names_the_cause(string state, CheckLevel? level, string cause)
    {
        var finding = WalletCheck.FaultOf(Ledgers[state]);

        Assert.Equal(level, finding?.Status);
        Assert.Contains(cause, finding?.Cause ?? "", StringComparison.Ordinal);
    }
}
