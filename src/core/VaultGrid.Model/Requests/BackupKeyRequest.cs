using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks a node to encrypt its cluster's key, or its cluster's part of a dealt one, for the administrators of the key's policy, a quorum of
/// whom opens it. Approved by the administrators pinned at provisioning.
/// </summary>
public sealed record BackupKeyRequest : Request
{
    internal const string Name = "backup-key";

    /// <summary>A request made here.</summary>
    public BackupKeyRequest() { }

    [SetsRequiredMembers]
    internal BackupKeyRequest(DocumentReader reader)
        : base(reader, RequestScope.OneOrSeveral)
    {
        Key = reader.Hash("key");
        Replaces = reader.Hash("replaces");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The hash of the key's policy in force, whose administrators the backup is for.</summary>
    public required Hash256 Replaces { get; init; }

    internal override void WriteMembers(CanonicalWriter writer) => writer.Add("key", Key).Add("replaces", Replaces);
}
