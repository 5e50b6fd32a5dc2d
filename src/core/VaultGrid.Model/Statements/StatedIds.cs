using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Statements;

/// <summary>Clusters and nodes in a <see cref="StateStatement"/>: each number in four bytes, from 1.</summary>
internal static class StatedIds
{
    public static WireWriter Node(this WireWriter writer, NodeId node) => writer.U32(node.Cluster.Number).U32(node.Index);

    public static ClusterId Cluster(this ref WireReader reader) => new(reader.Ordinal());

    public static NodeId Node(this ref WireReader reader) => new(reader.Cluster(), reader.Ordinal());

    private static uint Ordinal(this ref WireReader reader)
    {
        var number = reader.U32();
        if (number == 0)
            reader.Fail("the number of a cluster or node is 0");
        return Math.Max(number, 1);
    }
}
