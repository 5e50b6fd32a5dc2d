using VaultGrid.Model.Tee;

namespace VaultGrid.Client;

/// <content>What a client demands of the enclaves that it believes and gives secrets to (docs/security/tees.md).</content>
public sealed partial record PinSet
{
    internal const string OwnDemand = "the pins";

    /// <summary>The clauses of the client's own <see cref="TeeDemand"/>, which no record changes; null if it has none.</summary>
    public IReadOnlyList<string>? Tee { get; init; }

    /// <summary>The demands on a cluster's nodes, each with its source: the pinned membership record's, and the client's own.</summary>
    public IReadOnlyList<(TeeDemand Demand, string Source)> DemandsOn(ClusterId cluster)
    {
        (TeeDemand Demand, string Source)[] all =
        [
            (DemandOf(For(cluster).Tee), $"the membership record of cluster {cluster}"),
            (DemandOf(Tee), OwnDemand),
        ];
        return Array.FindAll(all, one => !one.Demand.IsEmpty);
    }

    /// <summary>Checks an attestation against all of <see cref="DemandsOn"/>, before a secret is sealed to a key of its node.</summary>
    /// <param name="said">The attestation, whose signature and freshness were checked.</param>
    /// <param name="key">SHA-256 of that key's point.</param>
    /// <param name="at">The client's time.</param>
    /// <returns>Done, or <c>node.unattested</c>.</returns>
    public Outcome<Done> CheckRecipient(Attestation said, Hash256 key, DateTimeOffset at)
    {
        ArgumentNullException.ThrowIfNull(said);
        foreach (var (demand, source) in DemandsOn(said.Node.Cluster))
        {
            if (demand.Check(said, key, at, source).Refusal is { } unmet)
                return unmet;
        }

        // A node that is kept from that record would pass the secret on under an older demand, or none.
        return For(said.Node.Cluster) is { Tee: not null, Membership: { } pinned } && said.Tee?.Membership < pinned.Number
            ? TeeDemand.Unmet(said.Node, $"membership record {pinned.Number}", $"it was attested under record {said.Tee.Membership}")
            : default(Done);
    }

    internal static TeeDemand DemandOf(IReadOnlyList<string>? clauses) => clauses is null ? TeeDemand.None : TeeDemand.Of(clauses).Value;
}
