using VaultGrid.Cli.Doctor.Checks;
using VaultGrid.Cli.Tests.Screeners;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Doctor;

public sealed class ScreeningFindingTests
{
    [Theory]
    [InlineData(239, 0, "Ok no case has waited long")]
    [InlineData(239, 2, "Warning its screener is silent: a case has had no verdict for 2 min")]
    [InlineData(240, 0, "Warning its oldest case has waited for 4 hours")]
    public void A_case_for_a_reviewer_neither_blames_the_screener_nor_hides_its_silence(int unknownMinutes, int knownMinutes, string said)
    {
        var backlog = default(ScreeningBacklog)
            .With(ListSamples.DepositFrom("").ToBytes(), TimeSpan.FromMinutes(unknownMinutes))
            .With(ListSamples.DepositFrom(ListSamples.Evm).ToBytes(), TimeSpan.FromMinutes(knownMinutes));

        var finding = Assert.Single(ScreeningCheck.Judge("key", backlog));

        Assert.Equal(said, $"{finding.Verdict} {finding.Cause}");
    }
}
