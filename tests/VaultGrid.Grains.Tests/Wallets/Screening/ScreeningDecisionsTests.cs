using VaultGrid.Grains.Screenings;
using static VaultGrid.Grains.ScreeningState;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What the verdicts of screeners and administrators do. <see cref="ReviewDecisionTests"/> has those of reviewers.</summary>
public sealed class ScreeningDecisionsTests
{
    private static readonly Screening Asked = new(default, ["screen", "second"], DateTimeOffset.UnixEpoch);
    private static readonly GivenVerdict First = new("client/screen", Clears: true, Asked.Asked, "", default, default);
    private static readonly GivenVerdict Second = First with { By = "client/second", Time = First.Time.AddMinutes(30) };

    [Fact]
    public void A_payment_needs_a_fresh_clearance_of_each_screener()
    {
        var half = Asked.With(First);
        var whole = half.With(Second);

        Assert.Equal(RefusalCode.ScreeningWaits, half.Hindrance()?.Code);
        Assert.Equal(RefusalCode.ScreeningRefused, half.With(Second with { Clears = false }).Hindrance()?.Code);
        Assert.Equal(ScreeningState.Refused, Asked.With(First with { Clears = false }).State);
        Assert.Null(whole.Hindrance());
        Assert.False(half.Awaits(First));
        Assert.False(half.IsFresh(First.Time));
        Assert.True(whole.IsFresh(First.Time.AddMinutes(49)));
        Assert.False(whole.IsFresh(First.Time.AddMinutes(50)));
    }

    [Theory]
    [InlineData("client/screen", new[] { Waiting })]
    [InlineData("admin/1", new[] { Waiting, ScreeningState.Refused, Blocked, Frozen })]
    public void Only_administrators_release_every_kind_of_hold(string by, ScreeningState[] open) =>
        Assert.Equal(open, Enum.GetValues<ScreeningState>().Where(state => (Asked with { State = state }).Awaits(First with { By = by })));

    [Fact]
    public void A_frozen_deposit_takes_only_verdicts_that_name_its_freeze()
    {
        var policy = TestGrid.Policy(VaultSite.Treasury, 2, []);
        var freeze = First with { Clears = false, Measure = DepositMeasure.Freeze };
        var frozen = Asked.With(First, policy).With(freeze, policy);
        var release = First with { By = "admin/1" };

        Assert.False(frozen.Awaits(release));
        Assert.True(frozen.Awaits(release with { Freeze = freeze.StatementOn(Asked.Id).Hash() }));
        Assert.Equal(Frozen, frozen.With(release, policy).State);
    }
}
