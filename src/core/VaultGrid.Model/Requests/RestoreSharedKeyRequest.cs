using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// Asks nodes to make a shared key anew out of its backup: f + 1 of them open one share each, and deal it to all. The public key stays,
/// and nothing is needed of the old holders. Approved by the administrators pinned at provisioning; a quorum of the backup's own
/// administrators opens it for this request alone.
/// </summary>
public sealed record RestoreSharedKeyRequest : Request
{
    internal const string Name = "restore-shared-key";

    /// <summary>A request made here.</summary>
    public RestoreSharedKeyRequest() { }

    [SetsRequiredMembers]
    internal RestoreSharedKeyRequest(DocumentReader reader)
        : base(reader, RequestScope.AcrossSites)
    {
        Key = reader.Hash("key");
        KeyId = reader.Parsed<KeyId>("keyId", KeyId.TryParse);
        KeyPolicy = reader.Hash("keyPolicy");
        Backup = reader.Hash("backup");
        Freezes = FreezeSet.Take(reader);
        Content = reader.Hash("content");
        Witness = reader.Has("witness") ? reader.Hash("witness") : null;
        Unproven = reader.Has("unproven") ? reader.Hash("unproven") : null;
        Holders = RequestMembers.Holders(reader);
        Devices = NamedDevices.Read(reader, reader.Failed ? 0 : Holders.Nodes.Length);
        Dealers = reader.All<NodeId>("dealers", NodeId.TryParse, HolderSet.Limit);
        var version = reader.Number("shareVersion");
        ShareVersion = (uint)Math.Min(version, uint.MaxValue);
        if (version < 2 || ShareVersion > Expires.ToUnixTimeSeconds() || ShareVersion != version)
            reader.Fail("member 'shareVersion' must be at least 2, and at most the Unix time of 'expires'");
        if (!reader.Failed && (Dealers.Length < 2 || Holders.Nodes.Intersect(Dealers).Count() != Dealers.Length))
            reader.Fail("member 'dealers' must list two or more of the holders, each once");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The key's name.</summary>
    public required KeyId KeyId { get; init; }

    /// <summary>The hash of the policy under which the key comes back: the backup's, or a later one.</summary>
    public required Hash256 KeyPolicy { get; init; }

    /// <summary>The hash of the version that was backed up (<c>KeyVersion</c> of VaultGrid.Enclave.Contracts).</summary>
    public required Hash256 Backup { get; init; }

    /// <summary>The hash of the evidence and the shares beside the request, in their order.</summary>
    public required Hash256 Content { get; init; }

    /// <summary>
    /// The device key that witnessed the change to <see cref="KeyPolicy"/>, if the approvers stand for it; null where the backup does.
    /// </summary>
    public Hash256? Witness { get; init; }

    /// <summary>
    /// <see cref="KeyPolicy"/> once more, if the approvers stand for it although changes are missing on the way there, and no voucher
    /// covers them; otherwise null.
    /// </summary>
    public Hash256? Unproven { get; init; }

    /// <summary>The new holders and f.</summary>
    public required HolderSet Holders { get; init; }

    /// <summary>The device key of each of <see cref="Holders"/>.</summary>
    public required NamedDevices Devices { get; init; }

    /// <summary>The holders that open a share each, in the order of the backups beside the request.</summary>
    public required ImmutableArray<NodeId> Dealers { get; init; }

    /// <summary>The number of the version that comes out.</summary>
    public required uint ShareVersion { get; init; }

    /// <summary>
    /// A number that is above every version there can be: those of lost or absent holders are not known, so it is at least the Unix time.
    /// That also puts each try above the one before.
    /// </summary>
    /// <param name="known">The highest version that is known.</param>
    /// <param name="now">The time.</param>
    public static uint VersionAfter(uint known, DateTimeOffset now)
    {
        // Soon after a restore, or by a slow clock, the time is no higher than the versions that ceremonies under way will make.
        const uint Headroom = 10;
        return Math.Max(known + Headroom, (uint)now.ToUnixTimeSeconds());
    }

    /// <summary>The device key of a holder.</summary>
    public Hash256 DeviceOf(NodeId holder) => Devices.Keys[Holders.Nodes.IndexOf(holder)];

    /// <inheritdoc/>
    public bool Equals(RestoreSharedKeyRequest? other) =>
        base.Equals(other)
        && (Key, KeyId, KeyPolicy, Backup, Content).Equals((other.Key, other.KeyId, other.KeyPolicy, other.Backup, other.Content))
        && (Holders, Devices, ShareVersion, Witness).Equals((other.Holders, other.Devices, other.ShareVersion, other.Witness))
        && Unproven == other.Unproven
        && Dealers.SequenceEqual(other.Dealers);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(base.GetHashCode(), Key, Content, ShareVersion);

    internal override RequestRow Row => new(Key: Key, NewHolders: Holders, Document: new(DocumentKind.SharedKeyBackup, Content));

    internal override void WriteMembers(CanonicalWriter writer)
    {
        NamedDevices
            .Write(writer, Devices)
            .Add("key", Key)
            .Add("keyId", KeyId)
            .Add("keyPolicy", KeyPolicy)
            .Add("backup", Backup)
            .Add("content", Content)
            .AddHolders(Holders)
            .AddAll("dealers", Dealers)
            .Add("shareVersion", (ulong)ShareVersion);
        if (Witness is { } witness)
            writer.Add("witness", witness);
        if (Unproven is { } unproven)
            writer.Add("unproven", unproven);
    }
}
