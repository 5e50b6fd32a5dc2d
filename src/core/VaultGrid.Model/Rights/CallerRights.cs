using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using static VaultGrid.Model.Rights.RightsLine;
using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Model.Rights;

/// <summary>What one caller may do.</summary>
public sealed class CallerRights
{
    internal static readonly Grant OfOperators = new(Right.See | Right.Operate, Every(CertificateRole.Operator), Trusts);

    private readonly string _caller;
    private readonly CallerRights? _relay;

    internal CallerRights(string caller, ImmutableArray<Grant> grants, CallerRights? relay) =>
        (_caller, Grants, _relay) = (caller, grants, relay);

    /// <summary>The caller's grants; in a customer's place stand its clusters.</summary>
    public ImmutableArray<Grant> Grants { get; }

    /// <summary>The clusters of which the caller sees something, where that isn't the whole grid.</summary>
    public IEnumerable<ClusterId> Clusters => Scopes.Where(scope => Has(Right.See, scope)).Select(ClusterOf).OfType<ClusterId>().Distinct();

    private IEnumerable<RightsScope> Scopes => Grants.Select(grant => grant.Scope).Concat(_relay?.Scopes ?? []);

    /// <summary>In a grid that is open: everything, and for operators what is theirs.</summary>
    public static CallerRights Open(CertificateIdentity caller)
    {
        ArgumentNullException.ThrowIfNull(caller);
        return new CallerRights(
            NameOf(caller),
            [caller.Role == CertificateRole.Operator ? OfOperators : new Grant(Right.All, Every(caller.Role), Grid)],
            null
        );
    }

    /// <summary>Nothing.</summary>
    public static CallerRights None(CertificateIdentity caller) => new(NameOf(caller), [], null);

    /// <summary>These rights in place of the caller's own. A relay that forwards the call still limits them.</summary>
    public CallerRights Only(Right rights, IEnumerable<RightsScope> scopes) =>
        new(_caller, [.. scopes.Select(scope => new Grant(rights, _caller, scope))], _relay);

    /// <summary>True where the caller has all of these rights on something.</summary>
    public bool Has(Right rights, RightsScope on) => On(on).HasFlag(rights);

    /// <summary>True where the caller sees a cluster or one of its keys.</summary>
    public bool SeesInto(ClusterId cluster) => Has(Right.See, Grid) || Clusters.Contains(cluster);

    /// <summary>Null where the caller has these rights; else <c>caller.refused</c>, naming who lacks what.</summary>
    public Refusal? Check(Right rights, RightsScope on) =>
        Has(rights, on) ? null
        : Own(on).HasFlag(rights) ? _relay!.Check(rights, on)
        : Lacks(rights & ~Own(on), $"{on}");

    /// <summary>The refusal for something of which the caller is to learn nothing, such as <c>this request</c>.</summary>
    public Refusal Lacks(Right rights, string on) =>
        new(RefusalCode.CallerRefused, $"the grid's rights don't grant {rights.Name()} to {_caller} on {on}");

    private static ClusterId? ClusterOf(RightsScope scope) => (scope as OfCluster)?.Cluster ?? (scope as OfKey)?.Cluster;

    private static bool Covers(RightsScope granted, RightsScope asked) =>
        granted == Grid
        || granted == asked
        || (granted == Trusts && asked == Domains)
        || (granted is OfCluster of && of.Cluster == ClusterOf(asked));

    private Right On(RightsScope scope) => Own(scope) & (_relay?.On(scope) ?? Right.All);

    private Right Own(RightsScope scope)
    {
        var rights = Right.None;
        foreach (var grant in Grants)
        {
            if (Covers(grant.Scope, scope))
                rights |= grant.Rights;
        }

        return rights;
    }
}
