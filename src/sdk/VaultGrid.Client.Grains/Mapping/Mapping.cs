namespace VaultGrid.Client.Grains;

/// <summary>
/// Converts between the grains' messages and the client's records. Mapperly generates the partial methods, and fails the build for a member
/// of either side that is neither mapped nor ignored by name.
/// </summary>
[Mapper(
    RequiredMappingStrategy = RequiredMappingStrategy.Both,
    EnabledConversions = MappingConversionType.ImplicitCast | MappingConversionType.Enumerable,
    AutoUserMappings = false
)]
internal static partial class Mapping
{
    // A grain's message has an empty value where the client's record has null.
    [UserMapping]
    private static ReadOnlyMemory<byte>? NullIfEmpty(ReadOnlyMemory<byte> bytes) => bytes.IsEmpty ? default(ReadOnlyMemory<byte>?) : bytes;

    [UserMapping]
    private static ReadOnlyMemory<byte> EmptyIfNull(ReadOnlyMemory<byte>? bytes) => bytes ?? default;

    private static IReadOnlyList<NodeId>? NodesOrNull(ImmutableArray<NodeId> nodes) => nodes.IsDefaultOrEmpty ? null : [.. nodes];

    [UserMapping]
    private static Problem ProblemOf(Refused refused) => new(refused.Code, refused.Detail) { Reason = refused.ToRefusal().Reason };
}
