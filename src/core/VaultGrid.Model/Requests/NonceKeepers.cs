using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Lets an approved transaction be signed with another nonce than it has, so that it holds up no other while it waits for people. The
/// chain then no longer sees to it that it happens once. The keepers do: they are the only ones who sign it, all together, and each stores
/// the first nonce and refuses any other.
/// </summary>
/// <param name="Nodes">One node of a cluster's key, or f + 1 holders of a shared one, each with its device key.</param>
/// <param name="Since">Nothing is signed before this time, so a keeper that remembers all since then knows whether it has signed.</param>
public sealed record NonceKeepers(ImmutableArray<KeeperNode> Nodes, DateTimeOffset Since)
{
    /// <summary>The nodes for people: <c>1/1, 1/2</c>.</summary>
    public string NodesText => string.Join(", ", Nodes.Select(keeper => keeper.Node));

    /// <inheritdoc/>
    public bool Equals(NonceKeepers? other) => other is not null && Since == other.Since && Nodes.SequenceEqual(other.Nodes);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Since, Nodes.Length);

    internal static NonceKeepers Take(DocumentReader reader)
    {
        var nodes = reader.All<KeeperNode>("keepers", TryParse, HolderSet.Limit);
        if (nodes.IsEmpty || nodes.DistinctBy(keeper => keeper?.Node).Count() < nodes.Length)
            reader.Fail("member 'keepers' names different nodes, at least one");
        return new NonceKeepers(nodes, reader.Time("keptSince"));
    }

    internal void WriteMembers(CanonicalWriter writer) =>
        writer.AddAll("keepers", Nodes.Select(keeper => $"{keeper.Node} {keeper.Device}")).Add("keptSince", Since);

    private static bool TryParse(string text, [NotNullWhen(true)] out KeeperNode? keeper)
    {
        keeper =
            text.Split(' ') is [var name, var key] && NodeId.TryParse(name, out var node) && Hash256.TryParse(key, out var device)
                ? new KeeperNode(node, device)
                : null;
        return keeper is not null;
    }
}

/// <summary>One of a request's <see cref="NonceKeepers"/>. A fresh device of its name remembers nothing, so it is another.</summary>
/// <param name="Node">The node.</param>
/// <param name="Device">SHA-256 of its D public key's SubjectPublicKeyInfo (DER).</param>
public sealed record KeeperNode(NodeId Node, Hash256 Device);
