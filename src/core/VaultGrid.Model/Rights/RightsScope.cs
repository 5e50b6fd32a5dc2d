namespace VaultGrid.Model.Rights;

/// <summary>What a right is granted on, and what a call is about.</summary>
public abstract record RightsScope
{
    private RightsScope() { }

    /// <summary>Everything.</summary>
    public static RightsScope Grid { get; } = new Whole("grid");

    /// <summary>Trusts, operators, HSMs' keys and <see cref="Domains"/>.</summary>
    public static RightsScope Trusts { get; } = new Whole("trusts");

    /// <summary>Domains. Which of them a client may use stands in its certificate, and enclaves check that.</summary>
    public static RightsScope Domains { get; } = new Whole("domains");

    /// <summary>As a grant says it, such as <c>key 1/treasury</c>.</summary>
    public sealed override string ToString() =>
        this switch
        {
            Whole whole => whole.Name,
            OfCustomer of => $"customer {of.Customer}",
            OfCluster of => $"cluster {of.Cluster}",
            OfKey of => $"key {of.Cluster}/{of.Key}",
            _ => throw new InvalidOperationException("An unlisted scope."),
        };

    internal static RightsScope? Of(ReadOnlySpan<string> words) =>
        words switch
        {
            ["grid"] => Grid,
            ["trusts"] => Trusts,
            ["domains"] => Domains,
            ["customer", var name] when CustomerId.TryParse(name, out var customer) => new OfCustomer(customer),
            ["cluster", var number] when ClusterId.TryParse(number, out var cluster) => new OfCluster(cluster),
            ["key", var path]
                when path.Split('/') is [var number, var name]
                    && ClusterId.TryParse(number, out var cluster)
                    && KeyId.TryParse(name, out var key) => new OfKey(cluster, key),
            _ => null,
        };

    /// <summary>The clusters that are assigned to a customer.</summary>
    public sealed record OfCustomer(CustomerId Customer) : RightsScope;

    /// <summary>A cluster with its nodes, keys, requests and audit log.</summary>
    public sealed record OfCluster(ClusterId Cluster) : RightsScope;

    /// <summary>A key by its name in a cluster that holds it, or a part of it.</summary>
    public sealed record OfKey(ClusterId Cluster, KeyId Key) : RightsScope;

    private sealed record Whole(string Name) : RightsScope;
}
