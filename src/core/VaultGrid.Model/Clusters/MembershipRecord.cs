using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;
using VaultGrid.Model.Tee;

namespace VaultGrid.Model;

/// <summary>
/// Which nodes a cluster has, and how many of them witness a node's steps (w) and answer at its start (r); approved, numbered.
/// </summary>
/// <remarks>For n ≥ 2 nodes w + r ≥ n, so that a rolled-back node meets at least one honest witness; a single node has none.</remarks>
public sealed record MembershipRecord
{
    /// <summary>The version of a record that names nodes by number alone.</summary>
    public const uint Version = 1;

    /// <summary>The version of a record that names each node's device key.</summary>
    public const uint VersionWithDevices = 2;

    /// <summary>The version of a record that also says what may hold keys.</summary>
    public const uint VersionWithTee = 3;

    /// <summary>The most nodes that a cluster may have.</summary>
    public const int NodeLimit = 64;

    private const int DemandLimit = 64;

    private const string What = "the membership record";

    /// <summary>The cluster.</summary>
    public required ClusterId Cluster { get; init; }

    /// <summary>Its place in the chain of records, from 1.</summary>
    public required ulong Number { get; init; }

    /// <summary>The hash of the record before it; null for the first.</summary>
    public required Hash256? Predecessor { get; init; }

    /// <summary>The nodes' numbers, ascending.</summary>
    public required ImmutableArray<uint> Nodes { get; init; }

    /// <summary>The device key of each of <see cref="Nodes"/>; null in a record of version 1.</summary>
    public NamedDevices? Devices { get; init; }

    /// <summary>How many other members must have recorded a step before it takes effect.</summary>
    public required int WriteWitnesses { get; init; }

    /// <summary>How many other members a starting node asks.</summary>
    public required int ReadWitnesses { get; init; }

    /// <summary>What a node must rest on before a key is copied to it, by adapter name, ascending; none where it may be anything.</summary>
    public ImmutableArray<string> Adapters { get; init; } = [];

    /// <summary>Which programs a node may run before a key is copied to it, by measurement, ascending; none where it may be any.</summary>
    public ImmutableArray<Hash256> Measurements { get; init; } = [];

    /// <summary>What evidence a node must show before it is given a key or a share; null before version 3.</summary>
    public TeeDemand? Tee { get; init; }

    /// <summary>True where a joiner has to say what it is.</summary>
    public bool HasDemands => Adapters.Length > 0 || Measurements.Length > 0;

    /// <summary>The device key that the record names for a node; null if it doesn't list the node, or is of version 1.</summary>
    public Hash256? DeviceOf(NodeId node) =>
        Devices is not null && node.Cluster == Cluster && Nodes.IndexOf(node.Index) is >= 0 and var place ? Devices.Keys[place] : null;

    /// <summary>True if the record names the certificate's key for the certificate's node. Never true of version 1.</summary>
    /// <remarks>The certificate's chain, validity and revocation are the caller's to check.</remarks>
    public bool Names(RoleCertificate device)
    {
        ArgumentNullException.ThrowIfNull(device);
        return device.Identity.Node is { } node && DeviceOf(node) == device.Key.Hash;
    }

    /// <summary>
    /// Checks that this record is the next after another; <c>state.conflict</c> if not. No record has a successor of an earlier version.
    /// </summary>
    /// <param name="previous">The record in force; null before the first.</param>
    public Outcome<MembershipRecord> CheckFollows(MembershipRecord? previous)
    {
        var number = previous?.Number ?? 0;
        if (Number != number + 1 || Predecessor != previous?.Hash() || Cluster != (previous?.Cluster ?? Cluster))
            return new Refusal(RefusalCode.StateConflict, $"membership record {Number} does not follow number {number}");
        if (Devices is null && previous?.Devices is not null)
            return new Refusal(
                RefusalCode.StateConflict,
                $"membership record {Number} must name device keys, as number {number} does: write it with version 0.3.0 or newer"
            );

        // A demand is dropped in so many words, so that approvers see it.
        if (Tee is null && previous?.Tee is not null)
            return new Refusal(
                RefusalCode.StateConflict,
                $"membership record {Number} must say what may hold keys, as number {number} does: write it with a newer program"
            );
        return this;
    }

    /// <summary>Writes it down; the hash of these bytes names it.</summary>
    public byte[] ToUtf8()
    {
        var writer = new CanonicalWriter(
            Tee is not null ? VersionWithTee
            : Devices is not null ? VersionWithDevices
            : Version
        ).Add("cluster", Cluster).Add("number", Number).Add("predecessor", Predecessor).AddAll("nodes", Nodes.Select(node => node.ToString(CultureInfo.InvariantCulture))).Add("w", (ulong)WriteWitnesses).Add("r", (ulong)ReadWitnesses);

        // Members that a record without demands hasn't got, so that it is written as it always was.
        if (Adapters.Length > 0)
            writer.AddAll("adapters", Adapters);
        if (Measurements.Length > 0)
            writer.AddAll("measurements", Measurements);
        if (Tee is not null)
            writer.AddAll("tee", Tee.Clauses);
        return NamedDevices.Write(writer, Devices).ToUtf8();
    }

    /// <summary>The hash that requests and successors name it by.</summary>
    public Hash256 Hash() => Hash256.Of("membership", ToUtf8());

    /// <summary>The witnesses that protocol design recommends: (0, 0) for one node, (1, 1) for two, (1, n − 1) for more.</summary>
    public static (int Write, int Read) Witnesses(int nodes) => nodes <= 1 ? (0, 0) : (1, nodes - 1);

    /// <summary>Reads a record.</summary>
    public static Outcome<MembershipRecord> Parse(ReadOnlySpan<byte> utf8)
    {
        if (!CanonicalObject.Parse(utf8, RefusalCode.InputMalformed, What).Is(out var document, out var refusal))
            return refusal;

        var reader = new DocumentReader(document, RefusalCode.InputMalformed, What, Version, VersionWithTee);
        var record = new MembershipRecord
        {
            Cluster = reader.Parsed<ClusterId>("cluster", ClusterId.TryParse),
            Number = reader.Number("number"),
            Predecessor = reader.HashOrNone("predecessor"),
            Nodes = reader.All<uint>("nodes", TryParseNode, NodeLimit),
            WriteWitnesses = (int)Math.Min(reader.Number("w"), NodeLimit),
            ReadWitnesses = (int)Math.Min(reader.Number("r"), NodeLimit),
            Adapters = reader.Has("adapters") ? reader.All<string>("adapters", TryParseAdapter, DemandLimit) : [],
            Measurements = reader.Has("measurements") ? reader.All<Hash256>("measurements", Hash256.TryParse, DemandLimit) : [],
        };
        if (reader.Version >= VersionWithDevices)
            record = record with { Devices = NamedDevices.Read(reader, record.Nodes.Length) };
        if (reader.Version == VersionWithTee)
            record = record with { Tee = ReadDemand(reader) };
        if (record.Fault() is { } fault)
            reader.Fail(fault);
        if ((reader.Has("adapters") && record.Adapters.IsEmpty) || (reader.Has("measurements") && record.Measurements.IsEmpty))
            reader.Fail("an empty demand is left out");
        return reader.End(out refusal) ? record : refusal;
    }

    /// <summary>Equal where the documents are.</summary>
    public bool Equals(MembershipRecord? other) => ReferenceEquals(this, other) || (other is not null && Hash() == other.Hash());

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Cluster, Number, Predecessor);

    private static TeeDemand? ReadDemand(DocumentReader reader)
    {
        var clauses = reader.All<string>(
            "tee",
            (string text, [NotNullWhen(true)] out string? clause) => (clause = text) is not null,
            TeeDemand.Limit
        );
        if (!TeeDemand.Of(clauses).Is(out var demand, out var refusal))
            reader.Fail(refusal.Detail);
        else if (!Ascend(clauses))
            reader.Fail("the clauses of 'tee' stand in ascending order, each once");
        return demand;
    }

    private static bool TryParseNode(string text, out uint node)
    {
        var ok = Decimals.TryParse(text, out var number) && number is > 0 and <= uint.MaxValue;
        node = ok ? (uint)number : 0;
        return ok;
    }

    private static bool TryParseAdapter(string text, [NotNullWhen(true)] out string? adapter)
    {
        adapter = AuditActions.IsName(text) ? text : null;
        return adapter is not null;
    }

    private static bool Ascend(IEnumerable<string> texts) =>
        texts.Zip(texts.Skip(1)).All(pair => string.CompareOrdinal(pair.First, pair.Second) < 0);

    private string? Fault()
    {
        var n = Nodes.Length;
        if (Number == 0 || (Number == 1) != (Predecessor is null))
            return "the first record is number 1 and has no predecessor; every other has one";
        if (n == 0)
            return "a cluster has at least one node";
        for (var i = 1; i < n; i++)
        {
            if (Nodes[i - 1] >= Nodes[i])
                return "nodes stand in ascending order, each once";
        }

        if (!Ascend(Adapters) || !Ascend(Measurements.Select(hash => hash.ToString())))
            return "adapters and measurements stand in ascending order, each once";
        if (WriteWitnesses >= n || ReadWitnesses >= n)
            return "a node has fewer witnesses than its cluster has nodes";
        if (n >= 2 && (WriteWitnesses < 1 || ReadWitnesses < 1 || WriteWitnesses + ReadWitnesses < n))
            return "w and r are at least 1 and w + r at least the number of nodes";
        return null;
    }
}
