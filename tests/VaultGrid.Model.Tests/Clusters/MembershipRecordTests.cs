using System.Text;
using VaultGrid.Crypto;

namespace VaultGrid.Model.Tests;

public sealed class MembershipRecordTests
{
    [Fact]
    public void The_encoding_is_stable() =>
        Assert.Equal(
            """{"cluster":"1","nodes":["1","2","3"],"number":"1","predecessor":"none","r":"2","v":1,"w":"1"}""",
            Encoding.UTF8.GetString(Record(1, 2, 3).ToUtf8())
        );

    [Fact]
    public void The_encoding_of_version_2_is_stable()
    {
        var frozen = $$"""
            {"cluster":"1","devices":["{{Key(1)}}","{{Key(2)}}"],"nodes":["1","5"],"number":"1","predecessor":"none","r":"1","v":2,"w":"1"}
            """;
        var record = Record(1, 5) with { Devices = NamedDevices.Of(Key(1), Key(2)) };

        Assert.Equal(frozen, Encoding.UTF8.GetString(record.ToUtf8()));
        Assert.Equal(record.Devices, MembershipRecord.Parse(Encoding.UTF8.GetBytes(frozen)).Value.Devices);
    }

    [Fact]
    public void A_device_key_is_named_for_one_node_of_one_cluster()
    {
        var record = Record(1, 5) with { Devices = NamedDevices.Of(Key(1), Key(2)) };

        Assert.Equal(Key(2), record.DeviceOf(NodeId.Parse("1/5")));
        Assert.Null(record.DeviceOf(NodeId.Parse("1/2")));
        Assert.Null(record.DeviceOf(NodeId.Parse("2/5")));
        Assert.Null(Record(1, 5).DeviceOf(NodeId.Parse("1/5")));
    }

    [Theory]
    [InlineData(true, "\"v\":2", "\"v\":1")]
    [InlineData(true, "\"v\":2", "\"v\":3")]
    [InlineData(false, "\"v\":1", "\"v\":2")]
    public void Devices_belong_to_version_2_alone(bool hasDevices, string version, string claimed)
    {
        var record = Record(1) with { Devices = hasDevices ? NamedDevices.Of(Key(1)) : null };
        var text = Encoding.UTF8.GetString(record.ToUtf8()).Replace(version, claimed, StringComparison.Ordinal);

        Assert.Equal(RefusalCode.InputMalformed, MembershipRecord.Parse(Encoding.UTF8.GetBytes(text)).Refusal?.Code);
    }

    [Fact]
    public void Version_2_has_no_successor_of_version_1()
    {
        var first = Record(1);
        var pinned = first with { Number = 2, Predecessor = first.Hash(), Devices = NamedDevices.Of(Key(1)) };
        var next = pinned with { Number = 3, Predecessor = pinned.Hash() };

        Assert.Null(first.CheckFollows(null).Refusal);
        Assert.Null(pinned.CheckFollows(first).Refusal);
        Assert.Null(next.CheckFollows(pinned).Refusal);
        Assert.Equal(RefusalCode.StateConflict, (next with { Devices = null }).CheckFollows(pinned).Refusal?.Code);
        Assert.Equal(RefusalCode.StateConflict, (next with { Number = 4 }).CheckFollows(pinned).Refusal?.Code);
        Assert.Equal(RefusalCode.StateConflict, (next with { Predecessor = first.Hash() }).CheckFollows(pinned).Refusal?.Code);
        Assert.Equal(RefusalCode.StateConflict, (next with { Cluster = new(2) }).CheckFollows(pinned).Refusal?.Code);
    }

    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(2, 1, 1)]
    [InlineData(3, 1, 2)]
    [InlineData(5, 1, 4)]
    public void The_recommended_witnesses_reach_the_whole_cluster(int nodes, int write, int read)
    {
        Assert.Equal((write, read), MembershipRecord.Witnesses(nodes));
        var record = Record([.. Enumerable.Range(1, nodes).Select(n => (uint)n)]);
        Assert.Equal(record, MembershipRecord.Parse(record.ToUtf8()).Value);
    }

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    private static Dictionary<string, Func<MembershipRecord, MembershipRecord>> Faults =>
        new()
        {
            ["no nodes"] = record => record with { Nodes = [] },
            ["nodes out of order"] = record => record with { Nodes = [2, 1, 3] },
            ["a node twice"] = record => record with { Nodes = [1, 1, 2] },
            ["too few witnesses"] = record => record with { ReadWitnesses = 1 },
            ["more witnesses than others"] = record => record with { WriteWitnesses = 3 },
            ["no write witness"] = record => record with { WriteWitnesses = 0 },
            ["first with a predecessor"] = record => record with { Predecessor = Hash256.Of("test", []) },
            ["a node without a device"] = record => record with { Devices = NamedDevices.Of(Key(1), Key(2)) },
            ["one device for two nodes"] = record => record with { Devices = NamedDevices.Of(Key(1), Key(2), Key(1)) },
            ["second without one"] = record => record with { Number = 2 },
        };

    [Theory, MemberData(nameof(FaultNames))]
    public void A_record_that_guards_nothing_is_refused(string fault) =>
        Assert.Equal(RefusalCode.InputMalformed, MembershipRecord.Parse(Faults[fault](Record(1, 2, 3)).ToUtf8()).Refusal?.Code);

    private static Hash256 Key(byte fill) => new(Enumerable.Repeat(fill, Hash256.Length).ToArray());

    private static MembershipRecord Record(params uint[] nodes)
    {
        var (write, read) = MembershipRecord.Witnesses(nodes.Length);
        return new()
        {
            Cluster = new(1),
            Number = 1,
            Predecessor = null,
            Nodes = [.. nodes],
            WriteWitnesses = write,
            ReadWitnesses = read,
        };
    }
}
