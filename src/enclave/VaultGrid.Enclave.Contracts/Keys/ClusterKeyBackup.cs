using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// A cluster's key, or its part of a dealt one, encrypted in an enclave under a fresh key that is split among the administrators of the
/// key's policy, as many of whom as its quorum put it together again: two at least. D-signed by the enclave. With the key's evidence it
/// brings the key back into its cluster after all nodes have lost it.
/// </summary>
/// <param name="Node">Who made it.</param>
/// <param name="Time">When, by its clock.</param>
/// <param name="Evidence">The key's evidence: policies that came later are not in it.</param>
/// <param name="Quorum">How many pieces put the key of the box together.</param>
/// <param name="Pieces">A piece for each administrator, in the order of the policy; the first has number 1.</param>
/// <param name="Box">What enclaves store of the key, AES-256-GCM, with <see cref="Header()"/> as additional data.</param>
public sealed record ClusterKeyBackup(
    NodeId Node,
    DateTimeOffset Time,
    KeyEvidence Evidence,
    byte Quorum,
    IReadOnlyList<BackupPiece> Pieces,
    ReadOnlyMemory<byte> Box
)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/key-backup\0"u8;

    /// <summary>The hash of the key's birth record.</summary>
    public Hash256 Key => Evidence.Key;

    /// <summary>The policy that is in force once it is restored, canonical bytes.</summary>
    public ReadOnlyMemory<byte> Policy => Evidence.Policy;

    /// <summary>The bytes that the D key signs.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag).Node(Node).Time(Time);
        KeyEvidence.Write(writer, Evidence);
        return writer.U8(Quorum).List(Pieces, BackupPiece.Write).Bytes(Box.Span).ToArray();
    }

    /// <summary>The hash that an approved <c>restore-key</c> names.</summary>
    public Hash256 Hash() => Hash256.Of("key-backup-hash", ToBytes());

    /// <summary>What all of a backup's boxes are bound to: cluster, key and policy.</summary>
    public byte[] Header() => Header(Node.Cluster, Key, Evidence.PolicyHash);

    /// <summary>The same before there is a backup.</summary>
    public static byte[] Header(ClusterId cluster, Hash256 key, Hash256 policy) =>
        new WireWriter().Fixed("VaultGrid/v1/key-backup-box\0"u8).U32(cluster.Number).Hash(key).Hash(policy).ToArray();

    /// <summary>Reads a backup.</summary>
    public static Outcome<ClusterKeyBackup> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var backup = new ClusterKeyBackup(
            reader.NodeId(),
            reader.Time(),
            KeyEvidence.Read(ref reader),
            reader.U8(),
            reader.List(KeyPolicy.AdminLimit, BackupPiece.Read),
            reader.Memory(EnclaveLimits.Frame)
        );
        return reader.End("a backup of a key", out var refusal) ? backup : refusal;
    }
}
