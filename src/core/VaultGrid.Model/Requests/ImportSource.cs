using System.Collections.Immutable;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>Where the private key of an <see cref="ImportKeyRequest"/> comes from.</summary>
public abstract record ImportSource
{
    private ImportSource() { }

    internal static ImportSource From(DocumentReader reader) => reader.Has("box") ? Outside.Of(reader) : InGrid.Of(reader);

    internal abstract void WriteMembers(CanonicalWriter writer);

    /// <summary>A copied or dealt key of the grid.</summary>
    /// <param name="Key">The hash of its birth record.</param>
    /// <param name="Policy">The hash of its policy in force, whose quorum approves.</param>
    /// <param name="Nodes">One node that has a copied key, or one of each of t clusters of a dealt key. The last is the dealer.</param>
    /// <param name="Devices">The device key of each of those nodes.</param>
    public sealed record InGrid(Hash256 Key, Hash256 Policy, ImmutableArray<NodeId> Nodes, NamedDevices Devices) : ImportSource
    {
        /// <inheritdoc/>
        public bool Equals(InGrid? other) =>
            other is not null
            && (Key, Policy, Devices).Equals((other.Key, other.Policy, other.Devices))
            && Nodes.SequenceEqual(other.Nodes);

        /// <inheritdoc/>
        public override int GetHashCode() => HashCode.Combine(Key, Policy, Devices);

        internal static InGrid Of(DocumentReader reader)
        {
            var nodes = reader.All<NodeId>("exporters", NodeId.TryParse, ClusterSet.Limit);
            var devices = reader.All<Hash256>("exporterDevices", Hash256.TryParse, ClusterSet.Limit);
            if (nodes.IsEmpty || nodes.DistinctBy(node => node.Cluster).Count() != nodes.Length)
                reader.Fail("member 'exporters' must list nodes of different clusters, at least one");
            if (devices.Length != nodes.Length)
                reader.Fail("member 'exporterDevices' must list one device key for each exporter");
            return new InGrid(reader.Hash("key"), reader.Hash("keyPolicy"), nodes, NamedDevices.Of(devices));
        }

        internal override void WriteMembers(CanonicalWriter writer) =>
            writer.Add("key", Key).Add("keyPolicy", Policy).AddAll("exporters", Nodes).AddAll("exporterDevices", Devices.Keys);
    }

    /// <summary>A key that the grid doesn't have.</summary>
    /// <param name="Dealer">The holder to whose wrap key it is sealed.</param>
    public sealed record Outside(NodeId Dealer) : ImportSource
    {
        internal const int BoxLength = SealedBox.Overhead + PrivateKey.Length;

        /// <summary>The sealed key, from <see cref="ImportKeyRequest.WithSealedKey"/>.</summary>
        public ReadOnlyMemory<byte> Box { get; init; }

        /// <inheritdoc/>
        public bool Equals(Outside? other) => other is not null && Dealer == other.Dealer && PublicBytes.Equal(Box.Span, other.Box.Span);

        /// <inheritdoc/>
        public override int GetHashCode() => Dealer.GetHashCode();

        internal static Outside Of(DocumentReader reader)
        {
            var box = reader.Parsed<byte[]>("box", Hex.TryDecode, CanonicalObject.SizeLimit);
            if (box?.Length != BoxLength)
                reader.Fail($"member 'box' must have {BoxLength} bytes");
            return new Outside(reader.Parsed<NodeId>("dealer", NodeId.TryParse)) { Box = box };
        }

        internal override void WriteMembers(CanonicalWriter writer) => writer.Add("dealer", Dealer).Add("box", Hex.Encode(Box.Span));
    }
}
