using Riok.Mapperly.Abstractions;
using VaultGrid.Client;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Gateways;

/// <summary>Converts between the grains' messages and the records of another grid's REST interface.</summary>
[Mapper(
    RequiredMappingStrategy = RequiredMappingStrategy.Both,
    EnabledConversions = MappingConversionType.ImplicitCast | MappingConversionType.Enumerable,
    AutoUserMappings = false
)]
internal static partial class RemoteMapping
{
    [MapProperty(nameof(PerformApproved.Document), nameof(PartOrder.Document), Use = nameof(NullIfEmpty))]
    public static partial PartOrder ToOrder(PerformApproved command);

    public static partial PerformedApproved ToReport(PartDone done);

    public static partial KeyReport ToReport(KeyStatus status);

    [MapProperty(nameof(ThresholdStatus.Needed), nameof(ThresholdReport.Threshold))]
    [MapProperty(nameof(ThresholdStatus.ShareVersion), nameof(ThresholdReport.ShareVersion), Use = nameof(VersionNumber))]
    private static partial ThresholdReport ToReport(ThresholdStatus status);

    private static uint VersionNumber(long version) => (uint)version;

    private static ReadOnlyMemory<byte>? NullIfEmpty(ReadOnlyMemory<byte> bytes) => bytes.IsEmpty ? default(ReadOnlyMemory<byte>?) : bytes;
}
