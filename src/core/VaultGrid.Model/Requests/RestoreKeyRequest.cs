using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks one node to take its cluster's key, or its cluster's part of a dealt one, from a backup that a quorum of administrators opened:
/// after all nodes have lost it. Approved by the administrators pinned at provisioning.
/// </summary>
public sealed record RestoreKeyRequest : Request
{
    internal const string Name = "restore-key";

    /// <summary>A request made here.</summary>
    public RestoreKeyRequest() { }

    [SetsRequiredMembers]
    internal RestoreKeyRequest(DocumentReader reader)
        : base(reader)
    {
        Key = reader.Hash("key");
        Node = RequestMembers.Node(reader);
        Backup = reader.Hash("backup");
        Freezes = FreezeSet.Take(reader);
        // Where the key is still known it is copied, not restored.
        if (reader.HashOrNone("replaces") is not null)
            reader.Fail("member 'replaces' of a key's restoration is 'none'");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The number of the node that takes it; the others of its cluster get copies.</summary>
    public required uint Node { get; init; }

    /// <summary>The hash of the backup, which travels beside the request.</summary>
    public required Hash256 Backup { get; init; }

    internal override RequestRow Row => new(Key: Key, Node: new(Cluster, Node), Document: new(DocumentKind.KeyBackup, Backup));

    internal override void WriteMembers(CanonicalWriter writer) =>
        writer.Add("key", Key).Add("node", Node).Add("backup", Backup).Add("replaces", (Hash256?)null);
}
