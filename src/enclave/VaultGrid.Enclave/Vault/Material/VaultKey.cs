using System.Diagnostics;

namespace VaultGrid.Enclave;

/// <summary>
/// A key that this enclave holds: its evidence, its policies, its material. Immutable; the material is shared by all snapshots that have
/// it.
/// </summary>
[DebuggerDisplay("VaultKey({Birth.KeyId}, redacted)")]
internal sealed class VaultKey
{
    private byte[]? _stored;

    public VaultKey(KeyEvidence evidence, BirthRecord birth, PolicyChain policies, KeyMaterial material)
    {
        (Evidence, Birth, Policies, Material) = (evidence, birth, policies, material);
        Hash = birth.Hash();
        Held = new HeldKey(birth.KeyId, birth.Kind, Hash, birth.Fingerprint, policies.CurrentHash, policies.Current.Number);
    }

    /// <summary>The hash of the birth record: how requests name the key.</summary>
    public Hash256 Hash { get; }

    public BirthRecord Birth { get; }

    public KeyEvidence Evidence { get; }

    public PolicyChain Policies { get; }

    /// <summary>The key as a status tells it.</summary>
    public HeldKey Held { get; }

    /// <summary>What this enclave has of its secret.</summary>
    public KeyMaterial Material { get; }

    /// <summary>How it is stored, encoded at the first call and the same bytes ever after: nothing of it changes.</summary>
    public byte[] Stored(Func<VaultKey, byte[]> encode) => _stored ??= encode(this);

    /// <summary>
    /// Opens a stored or copied key. The secret must match the fingerprint in the birth record, so that no other secret can pass as this
    /// key.
    /// </summary>
    /// <param name="evidence">The evidence, verified.</param>
    /// <param name="birth">Its birth record.</param>
    /// <param name="policies">Its policies.</param>
    /// <param name="secret">The secret; it belongs to the key, and is wiped where the key is refused.</param>
    /// <param name="cluster">This enclave's cluster.</param>
    public static Outcome<VaultKey> Open(
        KeyEvidence evidence,
        BirthRecord birth,
        PolicyChain policies,
        SecretBytes secret,
        ClusterId cluster
    ) => ClusterSecret.Open(evidence, birth, secret, cluster).Then<VaultKey>(material => new VaultKey(evidence, birth, policies, material));

    /// <summary>The key with its material, where it is a shared key that is not deleted; <c>key.unknown</c>.</summary>
    public Outcome<(VaultKey Key, Share Share)> AsShared() =>
        Material is Share { State: not ShareState.Deleted } share
            ? (this, share)
            : new Refusal(RefusalCode.KeyUnknown, $"'{Birth.KeyId}' is no shared key, or was deleted");

    /// <summary>A lease of this enclave's share; <c>state.conflict</c> where it is not here.</summary>
    public Outcome<Done> LeaseShare(out Leased<OpenSharedShare>.Lease lease)
    {
        lease = default;
        return Material is Share { Secret: { } secret } && secret.TryTake(out lease) ? default(Done) : NoShare();
    }

    public Refusal NoShare() =>
        new(RefusalCode.StateConflict, $"this enclave has no share of the version of '{Birth.KeyId}' that is in force");

    /// <inheritdoc cref="KeyMaterial.Destroy"/>
    public void Close() => Material.Destroy();

    /// <summary>The same key under its next policies.</summary>
    public VaultKey With(KeyEvidence evidence, PolicyChain policies) => new(evidence, Birth, policies, Material);

    /// <summary>The same key after more changes of its policy, without those that it needn't keep.</summary>
    /// <param name="changes">The changes, verified.</param>
    /// <param name="policies">Its policies with those of the changes.</param>
    public VaultKey After(IEnumerable<ApprovedRecord> changes, PolicyChain policies)
    {
        List<ApprovedRecord> all = [.. Evidence.Changes, .. changes];
        var kept = PolicyHistory.Select(all, policies.All);
        return With(Evidence with { Changes = [.. kept.Select(index => all[index])] }, policies.Keeping(kept));
    }

    /// <summary>The same shared key, in another version or state.</summary>
    public VaultKey With(Share shared) => new(Evidence, Birth, Policies, shared);

    /// <summary>Name only.</summary>
    public override string ToString() => $"VaultKey({Birth.KeyId}, redacted)";
}
