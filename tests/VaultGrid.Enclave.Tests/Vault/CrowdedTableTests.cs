namespace VaultGrid.Enclave.Tests;

/// <summary>The store's tables that all keys share: what one key's holders put in pushes out nothing of another key.</summary>
public sealed class CrowdedTableTests
{
    private static readonly Hash256 Quiet = Hash256.Sha256("quiet"u8);
    private static readonly Hash256 Crowded = Hash256.Sha256("crowded"u8);

    [Fact]
    public void Alarms_of_one_key_push_out_none_of_another()
    {
        NodeId[] liar = [NodeId.Parse("2/1")];
        var alarms = AlarmCounters.None.Raise(Quiet, liar, KeyRing.Empty);
        for (var number = 1u; number <= AlarmCounters.Capacity; number++)
            alarms = alarms.Raise(Crowded, [new NodeId(new ClusterId(number), 1)], KeyRing.Empty);
        Assert.Equal((1u, 0u), (alarms.Of(Quiet, liar), alarms.Of(Crowded, [NodeId.Parse("1/1")])));
    }

    [Fact]
    public void Alarm_about_all_peers_of_the_largest_key_is_read_told_and_cleared()
    {
        NodeId[] peers = [.. Enumerable.Range(1, (HolderSet.Limit - 1) / 2).Select(index => NodeId.Parse($"2/{index}"))];
        var read = AlarmCounters.Parse(AlarmCounters.None.Raise(Quiet, peers, KeyRing.Empty).ToBytes(), KeyRing.Empty).Value;

        var writer = new WireWriter();
        KnownAlarm.Write(writer, Assert.Single(read.Told));
        var reader = new WireReader(writer.Written);
        Assert.Equal(peers, KnownAlarm.Read(ref reader).Nodes);

        var grid = new TestGrid(DateTimeOffset.UtcNow);
        var approved = grid.Approved(grid.ClearAlarms(NodeId.Parse("1/1"), Quiet, read.Hash, peers));
        var request = (ClearAlarmsRequest)RequestDocument.Parse(approved.Request.Span).Value.Request;
        Assert.Empty(read.Clear(request.Key, request.Nodes, default)!.Told);
    }

    [Fact]
    public void Delayed_requests_of_one_key_restart_none_of_another()
    {
        var now = DateTimeOffset.UtcNow;
        var waiting = WaitingRequests.None.With(Quiet, now, "quiet").With(Crowded, now, "crowded");

        // As into a step that waits for its witnesses.
        waiting = UnversionedPart.Copy(StoreLayout.Fresh.With(waiting), StoreLayout.Fresh).Waiting;
        for (var number = 0; number < WaitingRequests.Capacity; number++)
            waiting = waiting.With(Hash256.Sha256(BitConverter.GetBytes(number)), now, "crowded");
        Assert.Equal((now, null), (waiting.Since(Quiet), waiting.Since(Crowded)));
    }
}
