using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Rights;

/// <summary>One line of a grid's rights.</summary>
public abstract record RightsLine
{
    private RightsLine() { }

    /// <summary>Reads a line as people write it: with roles, any spaces and letter case, identities with or without their scheme.</summary>
    public static Outcome<RightsLine> Understand(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return text.ToLowerInvariant()
            .Replace(CertificateIdentity.Scheme, "", StringComparison.Ordinal)
            .Replace(',', ' ')
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) switch
        {
            ["grant", .. var words] => Granted(words),
            ["assign", .. var words] => Assigned(words),
            ["authority", var name]
                when CertificateIdentity.Parse(CertificateIdentity.Scheme + name).Is(out var identity, out _)
                    && identity.Role.IsAuthority() => new Authority(identity),
            ["authority", ..] => Wrong("a CA is admitted by its identity: authority ca/cluster/4"),
            ["administrators", "of", "cluster", var number] when ClusterId.TryParse(number, out var cluster) => new Administrators(cluster),
            ["administrators", ..] => Wrong("who approves the next change is said by: administrators of cluster 1"),
            _ => Wrong("a line begins with grant, assign, authority or administrators"),
        };
    }

    /// <summary>Its one spelling.</summary>
    public sealed override string ToString() =>
        this switch
        {
            Grant grant => $"grant {grant.Rights.Name()} to {grant.Caller} on {grant.Scope}",
            Assignment { MaxKeys: { } most } assigned => FormattableString.Invariant(
                $"assign cluster {assigned.Cluster} to {assigned.Customer} max-keys {most}"
            ),
            Assignment assigned => $"assign cluster {assigned.Cluster} to {assigned.Customer}",
            Authority authority => $"authority {NameOf(authority.Identity)}",
            Administrators administrators => $"administrators of cluster {administrators.Cluster}",
            _ => throw new InvalidOperationException("An unlisted line."),
        };

    internal static bool IsSpelled(string text, [NotNullWhen(true)] out RightsLine? line) =>
        Understand(text).Is(out line, out _) && line.ToString() == text;

    internal static string NameOf(CertificateIdentity identity) => identity.Uri[CertificateIdentity.Scheme.Length..];

    internal static string Every(CertificateRole role) => $"{role.Name()}/*";

    private static Outcome<RightsLine> Granted(string[] words)
    {
        var to = Array.IndexOf(words, "to");
        if (to < 1 || words[to..] is not [_, var caller, "on", .. var on])
            return Wrong("a grant says what, to whom and on what: grant requester to client/payouts on key 1/treasury");
        if (words[..to].Any(name => RightNames.Of(name) == Right.None))
            return Wrong(RightNames.Known);
        if (!IsCaller(caller))
            return Wrong("rights go to client/NAME, operator/NUMBER or relay/NAME, or with * to all of one kind");
        if (RightsScope.Of(on) is not { } scope)
            return Wrong("rights are on grid, customer NAME, cluster NUMBER, key CLUSTER/NAME, trusts or domains");
        return new Grant(words[..to].Aggregate(Right.None, (rights, name) => rights | RightNames.Of(name)), caller, scope);
    }

    private static Outcome<RightsLine> Assigned(string[] words)
    {
        if (words is not ["cluster", var number, "to", var name, .. var limit] || !ClusterId.TryParse(number, out var cluster))
            return Wrong("an assignment names a cluster and its customer: assign cluster 2 to acme max-keys 100");
        if (!CustomerId.TryParse(name, out var customer))
            return Wrong("a customer's name is 1 to 64 of a-z, 0-9 and '-', starting with a letter");
        return limit switch
        {
            [] => new Assignment(cluster, customer, null),
            ["max-keys", var count] when int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var most) =>
                new Assignment(cluster, customer, most),
            _ => Wrong("a limit is a number from 0: max-keys 100"),
        };
    }

    private static bool IsCaller(string name) =>
        ((CertificateRole[])[CertificateRole.Client, CertificateRole.Operator, CertificateRole.Relay]).Any(role =>
            name == Every(role)
            || (CertificateIdentity.Parse(CertificateIdentity.Scheme + name).Is(out var identity, out _) && identity.Role == role)
        );

    private static Refusal Wrong(string why) => new(RefusalCode.InputMalformed, why);

    /// <summary>Rights of a caller (<c>client/desk</c>), or of all callers of one role (<c>operator/*</c>).</summary>
    public sealed record Grant(Right Rights, string Caller, RightsScope Scope) : RightsLine;

    /// <summary>Whose a cluster is, and how many keys it may have; null for as many as enclaves hold.</summary>
    public sealed record Assignment(ClusterId Cluster, CustomerId Customer, int? MaxKeys) : RightsLine;

    /// <summary>A CA that may be published although the grid knows none of its identity.</summary>
    public sealed record Authority(CertificateIdentity Identity) : RightsLine;

    /// <summary>The cluster whose administrators approve the next document.</summary>
    public sealed record Administrators(ClusterId Cluster) : RightsLine;
}
