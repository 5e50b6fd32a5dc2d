using VaultGrid.Grains.Nodes;

namespace VaultGrid.Grains.Tests.Events;

public sealed class NodeAlarmTests
{
    [Theory]
    [InlineData(0, 0, "")]
    [InlineData(0, 1, EventTypes.AlarmRaised)]
    [InlineData(1, 1, "")]
    [InlineData(1, 2, EventTypes.AlarmRaised)]
    [InlineData(2, 0, EventTypes.AlarmCleared)]
    public void Only_a_change_of_the_count_is_an_event(uint before, uint after, string type) =>
        Assert.Equal(
            type,
            string.Concat(NodeAlarms.Between(Report(before), Report(after), DateTimeOffset.UnixEpoch).Select(news => news.Type))
        );

    private static NodeReport Report(uint count) =>
        Reports.Detached(NodeId.Parse("1/1"), null) with
        {
            Alarms = count == 0 ? [] : [new AlarmReport(Hash256.Sha256([1]), [NodeId.Parse("1/2")], count)],
        };
}
