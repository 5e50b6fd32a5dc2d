using VaultGrid.Model.Rights;

namespace VaultGrid.Client.Operations;

/// <summary>The rights that one call needs (docs/reference/rights.md). VaultGrid.Client.Grains checks them.</summary>
internal abstract record Requirement
{
    private Requirement() { }

    /// <summary>The right to see what the answer shows: the operation's rule filters the answer, or refuses it.</summary>
    public static Requirement SeeOnAnswer { get; } = new WithRule(new AnyCaller());

    public static Requirement On(Right right, RightsScope scope) => new OnScope(right, scope);

    public static Requirement On(Right right, ClusterId cluster) => On(right, new RightsScope.OfCluster(cluster));

    public static Requirement On(Right right, ClusterId cluster, KeyId key) => On(right, new RightsScope.OfKey(cluster, key));

    /// <summary>
    /// A right on Domains, or the right to use them: their users fetch, verify and bring documents by ids and hashes that nobody guesses.
    /// </summary>
    public static Requirement OnDomainsOrUse(Right right) => On(right, RightsScope.Domains).Or(On(Right.Execute, RightsScope.Domains));

    public Requirement And(Requirement second) => new Both(this, second);

    /// <summary>One of the two. A refusal names the second.</summary>
    public Requirement Or(Requirement second) => new Either(this, second);

    /// <summary>This, and then the operation's own entry in <c>OperationRules</c>. Without such an entry every call is refused.</summary>
    public Requirement AndRule() => new WithRule(this);

    /// <summary>Nothing: the answer is given even where the grid's rights can't be read.</summary>
    public sealed record Public : Requirement;

    /// <summary>No grant, but the grid's rights must be readable.</summary>
    public sealed record AnyCaller : Requirement;

    public sealed record OnScope(Right Right, RightsScope Scope) : Requirement;

    /// <summary>A right on a shared key, in any cluster that holds a share of it.</summary>
    public sealed record OnSharedKey(Right Right, Hash256 Key) : Requirement;

    /// <summary>A right on a key of any custody by its hash; one that isn't shared is looked for in the cluster.</summary>
    public sealed record OnKey(Right Right, ClusterId Cluster, Hash256 Key) : Requirement;

    /// <summary>A right on a request's key, and on the other clusters that the request gives work to.</summary>
    /// <param name="Right">The right.</param>
    /// <param name="Document">The request's bytes.</param>
    /// <param name="OrSeeResult">
    /// Whether a caller without the right gets the result of the same request, if it is done and they may see it.
    /// </param>
    public sealed record OnRequest(Right Right, ReadOnlyMemory<byte> Document, bool OrSeeResult = false) : Requirement;

    /// <summary><see cref="OnRequest"/> for a request that was filed before.</summary>
    public sealed record OnFiledRequest(Right Right, RequestId Id) : Requirement;

    /// <summary>A right on a wallet account's key; for a user's own key, on the cluster in which the account was opened.</summary>
    public sealed record OnAccount(Right Right, string Account) : Requirement;

    /// <summary>A right on a cluster, held by a relay.</summary>
    public sealed record AsRelay(Right Right, ClusterId Cluster) : Requirement;

    /// <summary>The right to see a cluster or one of its keys.</summary>
    public sealed record SeeInto(ClusterId Cluster) : Requirement;

    /// <summary><see cref="SeeInto"/>, except in a closed grid: whoever sets that up must see its nodes.</summary>
    public sealed record SeeNodes(ClusterId Cluster) : Requirement;

    /// <summary><see cref="SeeInto"/> for at least one cluster.</summary>
    /// <param name="Subject">The words for the scope in a refusal.</param>
    public sealed record SeeAnything(string Subject) : Requirement;

    public sealed record Both(Requirement First, Requirement Second) : Requirement;

    public sealed record Either(Requirement First, Requirement Second) : Requirement;

    public sealed record WithRule(Requirement First) : Requirement;
}
