using VaultGrid.Grains.Screenings;
using static VaultGrid.Grains.ScreeningState;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What a reviewer's verdict can change.</summary>
public sealed class ReviewDecisionTests
{
    private static readonly Screening Asked = new(default, ["screen", "second"], DateTimeOffset.UnixEpoch);
    private static readonly GivenVerdict No = new("client/carol", Clears: false, Asked.Asked, "file 17", default, default)
    {
        IsReview = true,
    };

    [Theory]
    [InlineData(true, DepositMeasure.None, new[] { Waiting, Frozen })]
    [InlineData(false, DepositMeasure.None, new[] { Waiting, Frozen })]
    [InlineData(false, DepositMeasure.Block, new[] { Waiting, ScreeningState.Refused })]
    [InlineData(false, DepositMeasure.Freeze, new[] { Cleared, Released })]
    public void Reviewer_takes_no_refusal_back(bool clears, DepositMeasure measure, ScreeningState[] open)
    {
        var verdict = No with { Clears = clears, Measure = measure };

        Assert.Equal(open, Enum.GetValues<ScreeningState>().Where(state => (Asked with { State = state }).Awaits(verdict)));
    }

    [Fact]
    public void Reviewer_stands_for_all_screeners() => Assert.Equal(Cleared, Asked.With(No with { Clears = true }).State);

    [Fact]
    public void Reviewers_clearance_is_fresh_beside_a_screeners_old_one()
    {
        var early = No with { By = "client/screen", Clears = true, IsReview = false };
        var late = No with { Clears = true, Time = early.Time.AddHours(3) };

        var cleared = Asked.With(early).With(late);

        Assert.True(cleared.IsFresh(late.Time));
        Assert.Equal(early, Assert.Single(cleared.Earlier ?? []));
    }

    [Theory, InlineData(true, 23, false), InlineData(true, 25, true), InlineData(false, 1, true)]
    public void Reviewers_refusal_answers_a_repeated_call_for_a_day(bool isReview, int hours, bool isAskedAgain) =>
        Assert.Equal(isAskedAgain, Asked.With(No with { IsReview = isReview }).IsFromBefore(Asked.Asked.AddHours(hours)));
}
