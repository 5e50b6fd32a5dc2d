using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;
using static VaultGrid.Model.Rights.RightsLine;

namespace VaultGrid.Model.Rights;

/// <summary>
/// Who may see and do what in a grid, and whose its clusters are: a numbered document that administrators approve. What it doesn't grant is
/// denied.
/// </summary>
public sealed class GridRights
{
    /// <summary>The version of the format.</summary>
    public const uint Version = 1;

    private const string What = "the rights document";

    private readonly ILookup<string, Grant> _grants;
    private readonly ILookup<CustomerId, ClusterId> _clusters;

    private GridRights(ulong number, ImmutableArray<RightsLine> lines)
    {
        (Number, Lines) = (number, lines);
        Assignments = [.. lines.OfType<Assignment>()];
        _grants = lines.OfType<Grant>().ToLookup(grant => grant.Caller, StringComparer.Ordinal);
        _clusters = Assignments.ToLookup(assigned => assigned.Customer, assigned => assigned.Cluster);
    }

    /// <summary>Its place among the grid's documents, from 1; 0 for <see cref="Founding"/> rights, which nobody approved.</summary>
    public ulong Number { get; }

    /// <summary>Its lines in ordinal order of their spelling, each once.</summary>
    public ImmutableArray<RightsLine> Lines { get; }

    /// <summary>Whose clusters are; one that isn't among them is nobody's.</summary>
    public ImmutableArray<Assignment> Assignments { get; }

    /// <summary>The cluster whose administrators approve the next document.</summary>
    public ClusterId Approving => Lines.OfType<Administrators>().Single().Cluster;

    /// <summary>What a new grid starts with: everything for who sets it up, and for others what a CA has said of them already.</summary>
    /// <param name="founder">Who sets it up.</param>
    /// <param name="approving">Whose administrators approve the first document.</param>
    public static GridRights Founding(CertificateIdentity founder, ClusterId approving) =>
        Create(
            0,
            [
                new Administrators(approving),
                new Grant(Right.All, NameOf(founder), RightsScope.Grid),
                new Grant(Right.All, Every(CertificateRole.Relay), RightsScope.Grid),
                new Grant(Right.Execute, Every(CertificateRole.Client), RightsScope.Domains),
                CallerRights.OfOperators,
            ]
        ).Value;

    /// <summary>
    /// A document of lines in any order; <c>input.malformed</c> where they don't fit together, <c>input.too-large</c> past 64 KiB.
    /// </summary>
    public static Outcome<GridRights> Create(ulong number, IEnumerable<RightsLine> lines)
    {
        var rights = new GridRights(number, [.. lines.Distinct().OrderBy(line => line.ToString(), StringComparer.Ordinal)]);
        if (rights.ToUtf8().Length > CanonicalObject.SizeLimit)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"{What} has at most {CanonicalObject.SizeLimit} bytes, some thousand lines: grant on customers and clusters instead of single keys"
            );
        return rights.Fault() is { } fault ? new Refusal(RefusalCode.InputMalformed, fault) : rights;
    }

    /// <summary>Reads a document in its one form.</summary>
    public static Outcome<GridRights> Parse(ReadOnlySpan<byte> utf8)
    {
        if (!CanonicalObject.Parse(utf8, RefusalCode.InputMalformed, What).Is(out var document, out var refusal))
            return refusal;
        var reader = new DocumentReader(document, RefusalCode.InputMalformed, What, Version);
        var (number, lines) = (reader.Number("number"), reader.All<RightsLine>("rights", IsSpelled, CanonicalObject.SizeLimit));
        if (!reader.End(out refusal) || !Create(number, lines).Is(out var rights, out refusal))
            return refusal;
        return rights.Lines.SequenceEqual(lines)
            ? rights
            : new Refusal(RefusalCode.InputMalformed, $"{What} has its lines in ascending order, each once");
    }

    /// <summary>Writes it down.</summary>
    public byte[] ToUtf8() => new CanonicalWriter(Version).Add("number", Number).AddAll("rights", Lines).ToUtf8();

    /// <summary>The hash that requests name it by.</summary>
    public Hash256 Hash() => Hash256.Of("rights", ToUtf8());

    /// <summary>What a caller may do.</summary>
    /// <param name="caller">Who calls.</param>
    /// <param name="relay">The relay that says so, if one does: it passes on no more than it has itself.</param>
    /// <param name="hops">
    /// How many relays the call has passed. Only the last is known, so those before it count with what every relay has.
    /// </param>
    public CallerRights For(CertificateIdentity caller, CertificateIdentity? relay = null, int hops = 1)
    {
        ArgumentNullException.ThrowIfNull(caller);
        var unknown = hops > 1 ? Of(Every(CertificateRole.Relay), CertificateRole.Relay, null) : null;
        return Of(NameOf(caller), caller.Role, relay is null ? null : Of(NameOf(relay), relay.Role, unknown));
    }

    private CallerRights Of(string caller, CertificateRole role, CallerRights? relay)
    {
        var grants = _grants[caller]
            .Concat(_grants[Every(role)])
            .SelectMany(grant =>
                grant.Scope is RightsScope.OfCustomer of
                    ? _clusters[of.Customer].Select(cluster => grant with { Scope = new RightsScope.OfCluster(cluster) })
                    : [grant]
            );
        return new CallerRights(caller, [.. grants], relay);
    }

    private string? Fault()
    {
        if (Lines.OfType<Administrators>().Count() != 1)
            return "one line says who approves the next change: administrators of cluster 1";
        if (Assignments.CountBy(assigned => assigned.Cluster).FirstOrDefault(count => count.Value > 1) is { Value: > 1 } twice)
            return $"cluster {twice.Key} is assigned twice";

        // Without new revocation lists enclaves come to take no approval, not even one of better rights.
        return Lines
            .OfType<Grant>()
            .Any(grant =>
                grant.Scope == RightsScope.Grid
                && grant.Rights.HasFlag(Right.Operate)
                && !grant.Caller.StartsWith("relay/", StringComparison.Ordinal)
            )
            ? null
            : "nobody could publish revocation lists: grant operator to client/NAME on grid";
    }
}
