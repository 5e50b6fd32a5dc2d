using Riok.Mapperly.Abstractions;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Nodes;

/// <summary>Writes an enclave's status as a report.</summary>
[Mapper(
    RequiredMappingStrategy = RequiredMappingStrategy.Both,
    EnabledConversions = MappingConversionType.ImplicitCast | MappingConversionType.Enumerable,
    AutoUserMappings = false
)]
internal static partial class Reports
{
    public static NodeReport Of(NodeId node, EnclaveStatus status, DateTimeOffset now) => ToReport(status, node, lastSeen: now);

    /// <summary>A node that does not answer keeps what was known of it.</summary>
    public static NodeReport Detached(NodeId node, NodeReport? last) =>
        (last ?? new NodeReport { Node = node, Phase = NodeReport.Detached }) with
        {
            Phase = NodeReport.Detached,
        };

    [MapProperty(nameof(EnclaveStatus.Phase), nameof(NodeReport.Phase), Use = nameof(NameOf))]
    [MapProperty(nameof(EnclaveStatus.DeviceKey), nameof(NodeReport.DeviceKey), Use = nameof(OrNull))]
    [MapProperty(nameof(EnclaveStatus.VersionedPart), nameof(NodeReport.VersionedPart), Use = nameof(OrNull))]
    [MapProperty(nameof(EnclaveStatus.Admins), nameof(NodeReport.Admins), Use = nameof(OrNull))]
    [MapProperty(nameof(EnclaveStatus.Membership), nameof(NodeReport.Membership), Use = nameof(OrNull))]
    [MapperIgnoreSource(nameof(EnclaveStatus.Node)), MapperIgnoreSource(nameof(EnclaveStatus.Time))]
    [MapperIgnoreSource(nameof(EnclaveStatus.Sessions))]
    private static partial NodeReport ToReport(EnclaveStatus status, NodeId node, DateTimeOffset lastSeen);

    [MapProperty(nameof(HeldKey.Kind), nameof(HeldKeyReport.Kind), Use = nameof(KindName))]
    private static partial HeldKeyReport ToReport(HeldKey key);

    private static string? KindName(KeyKind kind) => kind.Name();

    private static Hash256? OrNull(Hash256 hash) => hash == default ? null : hash;

    private static string NameOf(EnclavePhase phase) =>
        phase switch
        {
            EnclavePhase.Unprovisioned => "unprovisioned",
            EnclavePhase.Provisioned => "provisioned",
            EnclavePhase.Certified => NodeReport.Certified,
            EnclavePhase.Member => NodeReport.Member,
            EnclavePhase.Held => NodeReport.Held,
            EnclavePhase.Retired => NodeReport.Retired,
            _ => throw new ArgumentOutOfRangeException(nameof(phase), phase, "Not a phase."),
        };
}
