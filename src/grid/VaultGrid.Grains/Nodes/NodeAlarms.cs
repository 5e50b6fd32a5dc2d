using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Nodes;

/// <summary>The events for the alarms that an enclave has raised or cleared between two reports. Pure.</summary>
internal static class NodeAlarms
{
    public static IEnumerable<NewEvent> Between(NodeReport? before, NodeReport after, DateTimeOffset now)
    {
        var known = before?.Alarms ?? [];
        foreach (var alarm in after.Alarms.Where(alarm => !known.Any(old => IsAboutSame(old, alarm) && old.Count >= alarm.Count)))
            yield return NewEvent.AlarmRaised(null, now, NoticeOf(after.Node, alarm));
        foreach (var alarm in known.Where(old => !after.Alarms.Any(alarm => IsAboutSame(old, alarm))))
            yield return NewEvent.AlarmCleared(null, now, NoticeOf(after.Node, alarm));
    }

    private static bool IsAboutSame(AlarmReport one, AlarmReport other) => one.Key == other.Key && one.Nodes.SequenceEqual(other.Nodes);

    private static AlarmNotice NoticeOf(NodeId node, AlarmReport alarm) =>
        new("session", $"node {node} counts failed checks in signing sessions with {string.Join(", ", alarm.Nodes)}: {alarm.Count}")
        {
            Node = node,
            Key = alarm.Key,
        };
}
