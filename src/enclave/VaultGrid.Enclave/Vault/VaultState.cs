using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>Everything an enclave knows, as one immutable snapshot: readers keep the one they started with.</summary>
internal sealed record VaultState
{
    /// <summary>The state of a new enclave.</summary>
    /// <param name="versioned">The modules' sections of the versioned part, each empty.</param>
    /// <param name="unversioned">Those of the unversioned part, likewise.</param>
    public VaultState(ImmutableArray<IVersionedSection> versioned, ImmutableArray<IUnversionedSection> unversioned) =>
        (Versioned, Unversioned) = (new(versioned), new(unversioned));

    /// <summary>How many irreversible steps were taken.</summary>
    public ulong Version { get; init; }

    /// <summary>The phase that the store has.</summary>
    public EnclavePhase StoredPhase { get; init; } = EnclavePhase.Unprovisioned;

    /// <summary>
    /// True while the enclave must use no custody key because its store may be rolled back: from a start until witnesses confirm that they
    /// know no newer version, and after a rollback was detected. Never stored.
    /// </summary>
    public bool IsHeld { get; init; }

    /// <summary>
    /// True if the store has a version guard. A start without the guard is then refused, so that removing it can't hide a rollback.
    /// </summary>
    public bool IsGuarded { get; init; }

    /// <summary>The lowest time that the clock may show.</summary>
    public DateTimeOffset TimeFloor { get; init; } = DateTimeOffset.UnixEpoch;

    public DeviceIdentity? Identity { get; init; }

    public RoleCertificate? Certificate { get; init; }

    public TrustedAuthorities? Authorities { get; init; }

    /// <summary>The changes of the Root since provisioning.</summary>
    public ImmutableArray<ApprovedRecord> RootChanges { get; init; } = [];

    /// <summary>The administrators' policies given at provisioning, canonical bytes.</summary>
    public ImmutableArray<ReadOnlyMemory<byte>> Pins { get; init; } = [];

    /// <summary>The changes of administrators since.</summary>
    public ImmutableArray<ApprovedRecord> AdminChanges { get; init; } = [];

    /// <summary>Both together.</summary>
    public PolicyChain? Admins { get; init; }

    /// <summary>The cluster's membership records, from the first.</summary>
    public ImmutableArray<ApprovedRecord> Memberships { get; init; } = [];

    /// <summary>The last of them, read.</summary>
    public MembershipRecord? Membership { get; init; }

    /// <summary>Its hash.</summary>
    public Hash256 MembershipHash { get; init; }

    /// <summary>The devices that any of them names.</summary>
    public DeviceHistory Devices { get; init; } = DeviceHistory.None;

    /// <summary>The keys.</summary>
    public KeyRing Keys { get; init; } = KeyRing.Empty;

    /// <summary>Keys that were destroyed.</summary>
    public DeletedKeys Deleted { get; init; } = DeletedKeys.None;

    /// <summary>Wrap keys that wait for their dealers.</summary>
    public ImmutableArray<WrapKey> WrapKeys { get; init; } = [];

    /// <summary>The wrap key that waits for a key of this name, or null.</summary>
    public WrapKey? WrapKeyFor(KeyId name) => WrapKeys.FirstOrDefault(wrap => wrap.Statement.KeyId == name);

    /// <summary>The modules' sections of the versioned part.</summary>
    public ModuleSections<IVersionedSection> Versioned { get; init; }

    /// <summary>The modules' sections outside the versioned part.</summary>
    public ModuleSections<IUnversionedSection> Unversioned { get; init; }

    /// <summary>Alarms about other nodes, as they were raised; outside the versioned part.</summary>
    public AlarmCounters Alarms { get; init; } = AlarmCounters.None;

    /// <summary>The alarms that count, are told and are stored: none about a device that was replaced.</summary>
    public AlarmCounters StandingAlarms => Alarms.StandingAmong(Keys);

    /// <summary>What the store knows of the audit log; outside the versioned part.</summary>
    public AuditMark Audit { get; init; } = AuditMark.None;

    /// <summary>Requests that retired or restored this node: the same request again is answered again.</summary>
    public ImmutableArray<PhaseMove> Moves { get; init; } = [];

    /// <summary>The hash of the versioned part, set when the state is taken on.</summary>
    public Hash256 VersionedPart { get; init; }

    /// <summary>The phase that the enclave is in.</summary>
    public EnclavePhase Phase => IsHeld ? EnclavePhase.Held : StoredPhase;

    /// <summary>The node; after provisioning only.</summary>
    public NodeId Node => Identity?.Node ?? throw new InvalidOperationException("An enclave has no identity before it is provisioned.");

    /// <summary>True where a key has a name, or had it.</summary>
    public bool IsTaken(KeyId name) => Keys.Find(name) is not null || Deleted.Has(name);

    /// <summary>The node with its device key; after provisioning only.</summary>
    public KeyHolder Self => new(Node, Identity!.KeyHash);

    /// <summary>True if the membership record in force admits this enclave.</summary>
    public bool IsMember => Admits(Self);

    /// <summary>True from the first membership record of version 2 on.</summary>
    public bool NamesDevices => Membership?.Devices is not null;

    /// <summary>True for the own cluster, if its records name devices.</summary>
    public bool NamesDevicesOf(ClusterId? cluster) => NamesDevices && cluster == Node.Cluster;

    /// <summary>True if the record in force names a device of this cluster: by its key, or in version 1 by its number alone.</summary>
    public bool Admits(KeyHolder device) =>
        NamesDevices ? Membership!.DeviceOf(device.Node) == device.Device : Membership?.Nodes.Contains(device.Node.Index) is true;

    /// <summary>The state with the next content of a module's section.</summary>
    public VaultState With(IVersionedSection next) => this with { Versioned = Versioned.With(next) };

    /// <inheritdoc cref="With(IVersionedSection)"/>
    public VaultState With(IUnversionedSection next) => this with { Unversioned = Unversioned.With(next) };

    /// <summary>The state with the next membership record in force.</summary>
    public VaultState Under(MembershipRecord record) =>
        this with
        {
            Membership = record,
            MembershipHash = record.Hash(),
            Devices = Devices.With(record),
        };
}
