using VaultGrid.Cli.Doctor.Checks;
using VaultGrid.Cli.Tests.Screeners;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Doctor;

public sealed class ScreeningFindingTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(239, 0, "Ok no case has waited long")]
    [InlineData(239, 2, "Warning its screener is silent: a case has had no verdict for 2 min")]
    [InlineData(240, 0, "Warning its oldest case has waited for 4 hours")]
    public void A_case_for_a_reviewer_neither_blames_the_screener_nor_hides_its_silence(int unknownMinutes, int knownMinutes, string said)
    {
        var backlog = new ScreeningBacklog();
        backlog.Add(CaseOf(ListSamples.DepositFrom(""), unknownMinutes), Now);
        backlog.Add(CaseOf(ListSamples.DepositFrom(ListSamples.Evm), knownMinutes), Now);

        var finding = Assert.Single(ScreeningCheck.Judge("key", backlog));

        Assert.Equal(said, $"{finding.Verdict} {finding.Cause}");
    }

    [Theory, InlineData("client/screen", false, 2), InlineData("client/carol", false, 9), InlineData("client/screen", true, 9)]
    public void Silence_counts_from_the_first_case_that_the_screener_has_not_passed_over(string clearedBy, bool isSweep, int minutes)
    {
        var deposit = ListSamples.DepositFrom(ListSamples.Evm);
        var sweep = deposit with { Kind = SheetKind.Payment, Uses = ["aa:0", $"{new SweepMark(default, true)}"], Senders = [] };
        var backlog = new ScreeningBacklog();

        backlog.NoteCleared([CaseOf(isSweep ? sweep : deposit, minutes: 5, clearedBy)]);
        backlog.Add(CaseOf(deposit, minutes: 9), Now);
        backlog.Add(CaseOf(deposit, minutes: 2), Now);

        Assert.Equal(TimeSpan.FromMinutes(minutes), backlog.Unanswered);
    }

    private static BacklogCase CaseOf(ScreeningSheet sheet, int minutes, params string[] judgedBy) =>
        new(sheet.ToBytes(), Now.AddMinutes(-minutes), ["screen"], judgedBy);
}
