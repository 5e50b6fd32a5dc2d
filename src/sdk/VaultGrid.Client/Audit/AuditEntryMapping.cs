using Riok.Mapperly.Abstractions;

namespace VaultGrid.Client;

/// <summary>Converts an audit entry to its status and back. A member that either side forgets fails the build.</summary>
[Mapper(
    RequiredMappingStrategy = RequiredMappingStrategy.Both,
    EnabledConversions = MappingConversionType.ImplicitCast | MappingConversionType.Enumerable
)]
internal static partial class AuditEntryMapping
{
    public static partial AuditEntryStatus ToStatus(AuditEntry entry, ulong position, Hash256 chain, ReadOnlyMemory<byte>? signature);

    [MapperIgnoreSource(nameof(AuditEntryStatus.Position)), MapperIgnoreSource(nameof(AuditEntryStatus.Chain))]
    [MapperIgnoreSource(nameof(AuditEntryStatus.Signature))]
    public static partial AuditEntry ToEntry(AuditEntryStatus status);

    private static Hash256? NullIfZero(Hash256 hash) => hash == default ? null : hash;

    private static Hash256 ZeroIfNull(Hash256? hash) => hash ?? default;
}
