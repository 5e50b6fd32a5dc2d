namespace VaultGrid.Model.Certificates;

/// <content>A Cluster CA may be another site's: what it signs must stop nobody but its own nodes.</content>
public sealed partial class TrustedAuthorities
{
    /// <summary><see cref="HighestSignedTime"/> without the lists of other clusters' CAs.</summary>
    /// <param name="own">The reader's cluster.</param>
    public DateTimeOffset HighestSignedTimeAt(ClusterId own) =>
        Authorities.SelectMany(authority => SignedTimes(authority, withList: !IsOfOtherCluster(authority, own))).Max();

    /// <summary>
    /// A bundle without those lists of other clusters' CAs that would have all of it refused: dated after <paramref name="latest"/>, or
    /// at odds with the list that is held. A bundle with nothing else in it is returned as it is, so that its sender hears why.
    /// </summary>
    /// <param name="bundle">What is offered.</param>
    /// <param name="latest">As for <see cref="AuthorityBundle.CheckDates"/>.</param>
    /// <param name="own">The reader's cluster; null for a client.</param>
    public AuthorityBundle WithoutUnfitClusterLists(AuthorityBundle bundle, DateTimeOffset latest, ClusterId? own)
    {
        ArgumentNullException.ThrowIfNull(bundle);
        if (!bundle.ParseCertificates().Is(out var offered, out _))
            return bundle;

        var others = offered.Union(Unordered).Where(authority => IsOfOtherCluster(authority, own)).ToList();
        var fit = bundle.Lists.RemoveAll(der =>
            RevocationList.Parse(der.Span).Is(out var list, out _) && others.Exists(issuer => list.Names(issuer) && IsUnfit(list, issuer))
        );
        return fit.IsEmpty ? bundle : bundle with { Lists = fit };

        bool IsUnfit(RevocationList list, RoleCertificate issuer) =>
            list.ThisUpdate > latest
            || (
                ListOf(issuer) is { } held
                && list.Number >= held.Number
                && !held.Der.Span.SequenceEqual(list.Der.Span)
                && !list.Supersedes(held, issuer.Role.LongestIssued())
            );
    }

    private static bool IsOfOtherCluster(RoleCertificate authority, ClusterId? own) =>
        authority.Role == CertificateRole.ClusterCa && authority.Cluster != own;
}
