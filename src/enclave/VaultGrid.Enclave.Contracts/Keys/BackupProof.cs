using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// An enclave's statement that it opened a backup with a quorum's pieces, found the key or share in it, and wiped it. D-signed.
/// </summary>
/// <param name="Node">The enclave.</param>
/// <param name="Time">When, by its clock.</param>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Document">SHA-256 of the <see cref="RestoreDocument"/>: it binds the backup and these very pieces.</param>
public sealed record BackupProof(NodeId Node, DateTimeOffset Time, Hash256 Key, Hash256 Document)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/backup-proof\0"u8;

    /// <summary>The bytes that the D key signs.</summary>
    public byte[] ToBytes() => new WireWriter().Fixed(Tag).Node(Node).Time(Time).Hash(Key).Hash(Document).ToArray();

    /// <summary>Reads a proof. Nothing is verified.</summary>
    public static Outcome<BackupProof> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var proof = new BackupProof(reader.NodeId(), reader.Time(), reader.Hash(), reader.Hash());
        return reader.End("a backup's proof", out var refusal) ? proof : refusal;
    }
}
