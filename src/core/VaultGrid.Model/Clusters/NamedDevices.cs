using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>
/// The device keys that administrators approved for a list of nodes: one <see cref="CertificateKey.Hash"/> for each node, in the nodes'
/// order. Equal by content.
/// </summary>
/// <remarks>
/// A certificate says only that a CA signed a key. Whoever holds that CA's key can certify another one for the same node.
/// </remarks>
public sealed class NamedDevices : IEquatable<NamedDevices>
{
    private const string Member = "devices";

    private NamedDevices(ImmutableArray<Hash256> keys) => Keys = keys;

    /// <summary>The hashes of the device keys.</summary>
    public ImmutableArray<Hash256> Keys { get; }

    /// <summary>Lists device keys in the order of their nodes.</summary>
    public static NamedDevices Of(params IEnumerable<Hash256> keys) => new([.. keys]);

    /// <inheritdoc/>
    public bool Equals(NamedDevices? other) => other is not null && Keys.AsSpan().SequenceEqual(other.Keys.AsSpan());

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as NamedDevices);

    /// <inheritdoc/>
    public override int GetHashCode() => Keys.Aggregate(0, HashCode.Combine);

    /// <inheritdoc/>
    public override string ToString() => string.Join(", ", Keys);

    /// <summary>Reads the member <c>devices</c> of a document that lists so many nodes.</summary>
    internal static NamedDevices Read(DocumentReader reader, int nodes)
    {
        var keys = reader.All<Hash256>(Member, Hash256.TryParse, MembershipRecord.NodeLimit);
        if (keys.Length != nodes || keys.Distinct().Count() != nodes)
            reader.Fail($"member '{Member}' must list one device key for each node, all different");
        return new NamedDevices(keys);
    }

    /// <summary>Reads the member <c>devices</c> of a request about these holders; null if it has none.</summary>
    internal static NamedDevices? ReadIfPresent(DocumentReader reader, HolderSet holders) =>
        reader.Has(Member) && !reader.Failed ? Read(reader, holders.Nodes.Length) : null;

    /// <summary>Writes the member <c>devices</c>, unless there are none.</summary>
    internal static CanonicalWriter Write(CanonicalWriter writer, NamedDevices? devices) =>
        devices is null ? writer : writer.AddAll(Member, devices.Keys);
}
