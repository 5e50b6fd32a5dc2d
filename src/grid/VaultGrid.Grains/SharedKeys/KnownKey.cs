using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>A shared key as its state tells it, read once. Immutable.</summary>
internal sealed record KnownKey(
    CertifiedVersion Certified,
    KeyEvidence Evidence,
    BirthRecord Birth,
    KeyPolicy Policy,
    ReadOnlyMemory<byte> PolicyDocument
)
{
    // A restore numbers its version by the Unix time, which no count of refreshes reaches.
    private const uint MinRestoredVersion = 1_000_000_000;

    private bool? _hasDroppedChanges;

    /// <summary>True once the key came back from a backup, here or elsewhere. Not every enclave knows its voters and witnesses.</summary>
    public bool WasRestored { get; private init; }

    /// <summary>The holders' word for a recent policy; null while the evidence has all changes, unless the key was restored.</summary>
    public PolicyVoucher? Voucher { get; private init; }

    /// <summary>True where the holders' evidence has a gap. The grid's own may still have more changes.</summary>
    public bool HasDroppedChanges => _hasDroppedChanges ??= !PolicyHistory.Trim(Evidence).IsWhole();

    /// <summary>The holders, with the devices that took the place of lost ones.</summary>
    public IReadOnlyList<KeyHolder> Holders { get; private init; } = Certified.Version.Holders;

    /// <summary>Computed once: it takes the whole policy, with its address book.</summary>
    public Hash256 PolicyHash { get; } = Policy.Hash();

    /// <summary>The version in force.</summary>
    public KeyVersion Version => Certified.Version;

    /// <summary>The holders' nodes, in order of their shares.</summary>
    public IReadOnlyList<NodeId> Nodes { get; } = [.. Certified.Version.Holders.Select(holder => holder.Node)];

    /// <summary>Reads what the state has; <c>key.unknown</c> where it has nothing.</summary>
    public static Outcome<KnownKey> Of(SharedKeyState state, string key)
    {
        if (state.Certified.IsEmpty)
            return new Refusal(RefusalCode.KeyUnknown, $"the grid knows no shared key with the hash {key}");
        if (!EnclaveDocuments.Certified(state.Certified.Span).Is(out var certified, out var refusal))
            return refusal;
        if (!EnclaveDocuments.Vouched(state.Evidence.Span).Is(out var vouched, out refusal))
            return refusal;
        var (evidence, voucher) = vouched;
        if (!BirthRecord.Parse(evidence.Birth.Document.Span).Is(out var birth, out refusal))
            return refusal;
        var policy = evidence.Policy;
        return KeyPolicy
            .Parse(policy.Span)
            .Then<KnownKey>(parsed => new KnownKey(certified, evidence, birth, parsed, policy)
            {
                Voucher = voucher,
                WasRestored =
                    certified.Version.Number >= MinRestoredVersion || state.History.Any(past => past.Made == CeremonyKinds.Restore),
                Holders = FreshDevices.HoldersOf(certified.Version, state.Replacements.Select(command => command.Request)),
            });
    }

    /// <summary>The clusters of its first holders.</summary>
    public ImmutableArray<ClusterId> FirstClusters =>
        RequestDocument.Parse(Evidence.Birth.Request.Span).Is(out var document, out _) && document.Request is ISharedKeyBirth birth
            ? birth.Holders.Clusters
            : [.. Nodes.Select(node => node.Cluster).Distinct()];
}
