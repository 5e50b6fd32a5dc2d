using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tests.Certificates;

public sealed class ValidityPeriodTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(1)]
    [InlineData(21)]
    [InlineData(87)]
    [InlineData(90)]
    [InlineData(365)]
    [InlineData(7300)]
    public void The_end_is_announced_thirty_days_or_a_third_of_the_lifetime_before_and_after_renewal_begins(int days)
    {
        var period = new ValidityPeriod(Start, Start.AddDays(days));

        Assert.Equal(ExpiryStage.Soon, period.StageAt(period.Until.AddDays(-Math.Min(30, days / 3.0))));
        Assert.Equal(ExpiryStage.Later, period.StageAt(period.RenewalFrom));
        Assert.True(period.RenewalFrom > Start);
    }

    [Theory]
    [InlineData(329, ExpiryStage.Later)]
    [InlineData(330, ExpiryStage.Soon)]
    [InlineData(356, ExpiryStage.Soon)]
    [InlineData(357, ExpiryStage.Urgent)]
    [InlineData(365, ExpiryStage.Urgent)]
    [InlineData(366, ExpiryStage.Expired)]
    public void A_year_passes_through_all_stages(int day, ExpiryStage stage) =>
        Assert.Equal(stage, new ValidityPeriod(Start, Start.AddDays(365)).StageAt(Start.AddDays(day)));

    [Theory]
    [InlineData(94, ExpiryStage.Later)]
    [InlineData(95, ExpiryStage.Soon)]
    [InlineData(114, ExpiryStage.Urgent)]
    public void Quarterly_list_is_announced_only_after_a_missed_visit(int day, ExpiryStage stage) =>
        Assert.Equal(stage, new ValidityPeriod(Start, Start.AddDays(120)).StageAt(Start.AddDays(day)));

    [Theory]
    [InlineData(21, 330)]
    [InlineData(120, 280)]
    [InlineData(730, 80)]
    public void Renewal_begins_earlier_for_rarer_visits_but_never_at_once(int lead, int day) =>
        Assert.Equal(Start.AddDays(day), new ValidityPeriod(Start, Start.AddDays(400)).RenewalAhead(TimeSpan.FromDays(lead)));
}
