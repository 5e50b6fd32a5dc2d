using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Audit;

/// <summary>The size and root of a merged log. The default is the empty log, as enclaves tell it.</summary>
internal readonly record struct Checkpoint(ulong Size, Hash256 Root);

/// <summary>Entries of one chain that stand together in the merged log, before the position <paramref name="End"/>.</summary>
internal sealed record MergeRun(NodeId Node, Hash256 Chain, ulong End);

/// <summary>The order in which chains were merged between two checkpoints. With the enclaves' logs, it gives the same tree again.</summary>
internal sealed record MergeOrder(Checkpoint From, Checkpoint To, IReadOnlyList<MergeRun> Runs)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/merge-order\0"u8;

    /// <summary>Returns null for a note of another format.</summary>
    public static MergeOrder? Parse(ReadOnlyMemory<byte> note)
    {
        var reader = new WireReader(note.Span);
        reader.Tag(Tag);
        var from = new Checkpoint(reader.U64(), reader.Hash());
        var to = new Checkpoint(reader.U64(), reader.Hash());
        var runs = reader.List(AppendLedgerCall.MaxNoteBytes, ReadChain).SelectMany(ofChain => ofChain);
        return reader.AtEnd && from.Size < to.Size ? new(from, to, [.. runs.OrderBy(run => run.End)]) : null;
    }

    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag).U64(From.Size).Hash(From.Root).U64(To.Size).Hash(To.Root);
        return writer.List(Runs.GroupBy(run => run.Chain, (_, runs) => runs.ToList()).ToList(), WriteChain).ToArray();
    }

    private static void WriteChain(WireWriter writer, List<MergeRun> runs) =>
        writer.Node(runs[0].Node).Hash(runs[0].Chain).List(runs, static (to, run) => to.U64(run.End));

    private static IReadOnlyList<MergeRun> ReadChain(ref WireReader reader)
    {
        var node = reader.NodeId();
        var chain = reader.Hash();
        return reader.List(AppendLedgerCall.MaxNoteBytes, (ref WireReader from) => new MergeRun(node, chain, from.U64()));
    }
}
