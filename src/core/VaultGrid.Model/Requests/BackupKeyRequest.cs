using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks a node to encrypt its cluster's key, its cluster's part of a dealt one, or its share, for the administrators of the key's
/// policy, a quorum of whom opens it. Approved by the administrators pinned at provisioning.
/// One with recovery keys also needs the key's own quorum.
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
        if (!reader.Has("recovery"))
            return;
        Recovery = reader.All<PolicyAdmin>("recovery", PolicyAdmin.TryParse, KeyPolicy.AdminLimit);
        if (
            Recovery.IsEmpty
            || Recovery.Zip(Recovery.Skip(1)).Any(pair => string.CompareOrdinal(pair.First.Identity, pair.Second.Identity) >= 0)
        )
            reader.Fail("member 'recovery' names at least one administrator, each once, in order of identity");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The hash of the key's policy in force, whose administrators the backup is for.</summary>
    public required Hash256 Replaces { get; init; }

    /// <summary>
    /// The administrators whose pieces are encrypted to a recovery key instead of their own, each with that key's hash, in ordinal order of
    /// identity. Empty for none.
    /// </summary>
    public ImmutableArray<PolicyAdmin> Recovery { get; init; } = [];

    /// <summary>The hash of the key to which an administrator's piece is encrypted.</summary>
    public Hash256 RecipientFor(PolicyAdmin admin) => Recovery.FirstOrDefault(named => named.Identity == admin.Identity, admin).Key;

    internal override RequestRow Row => new(Key: Key);

    internal override void WriteMembers(CanonicalWriter writer)
    {
        writer.Add("key", Key).Add("replaces", Replaces);
        if (!Recovery.IsEmpty)
            writer.AddAll("recovery", Recovery);
    }
}
