using VaultGrid.Model.Statements;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>A key in a <see cref="StateStatement"/>. Of a released or deleted one, only birth and standing are stated.</summary>
/// <param name="Birth">Its birth record.</param>
/// <param name="Standing">Whether the enclave holds it.</param>
public sealed record StatedKey(BirthRecord Birth, KeyStanding Standing)
{
    private const int BirthLimit = 1024;
    private const int PublicKeyLimit = 256;

    /// <summary>The hash of the policy in force.</summary>
    public Hash256 Policy { get; init; }

    /// <summary>That policy's number.</summary>
    public ulong PolicyNumber { get; init; }

    /// <summary>The clusters that hold it, ascending.</summary>
    public IReadOnlyList<ClusterId> Clusters { get; init; } = [];

    /// <summary>How many sign together: 1 for a copied key, t clusters for a dealt key, f + 1 holders for a shared key.</summary>
    public uint Needed { get; init; }

    /// <summary>The hash of a dealt key's manifest, or of a shared key's version in force.</summary>
    public Hash256 Shares { get; init; }

    /// <summary>A shared key's holders, ascending.</summary>
    public IReadOnlyList<NodeId> Holders { get; init; } = [];

    /// <summary>A shared key's public key, as its verifiers have it. The birth record has the fingerprint of the others'.</summary>
    public ReadOnlyMemory<byte> PublicKey { get; init; }

    internal static StatedKey? Read(ref WireReader reader)
    {
        var isBorn = BirthRecord.Parse(reader.Bytes(BirthLimit)).Is(out var birth, out _);
        var standing = (KeyStanding)reader.U8();
        if (!isBorn || !Enum.IsDefined(standing))
        {
            reader.Fail("its key has no creation record, or an unknown standing");
            return null;
        }

        return new StatedKey(birth!, standing)
        {
            Policy = reader.Hash(),
            PolicyNumber = reader.U64(),
            Clusters = reader.List(HolderSet.Limit, (ref WireReader from) => from.Cluster()),
            Needed = reader.U32(),
            Shares = reader.Hash(),
            Holders = reader.List(HolderSet.Limit, (ref WireReader from) => from.Node()),
            PublicKey = reader.Bytes(PublicKeyLimit).ToArray(),
        };
    }

    internal void Write(WireWriter writer) =>
        writer
            .Bytes(Birth.ToUtf8())
            .U8((byte)Standing)
            .Hash(Policy)
            .U64(PolicyNumber)
            .List(Clusters, (to, cluster) => to.U32(cluster.Number))
            .U32(Needed)
            .Hash(Shares)
            .List(Holders, (to, node) => to.Node(node))
            .Bytes(PublicKey.Span);
}

/// <summary>Whether an enclave holds a key. Numbers are wire format.</summary>
public enum KeyStanding
{
    /// <summary>It holds the key, or a share of it.</summary>
    Held = 0,

    /// <summary>A resharing left the key to other holders.</summary>
    Released = 1,

    /// <summary>Administrators had the key deleted.</summary>
    Deleted = 2,

    /// <summary>It is one of a shared key's holders, and waits for its share to be repaired.</summary>
    Missing = 3,
}
