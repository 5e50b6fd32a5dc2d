using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Who approves a request across sites, and how many sites it takes.</summary>
/// <remarks>
/// The approvals of all sites travel together. Each holder counts those of its own administrators and passes over the rest, so no site can
/// approve for another, or spoil another's quorum with an approval that doesn't count.
/// </remarks>
public static class SiteApprovals
{
    /// <summary>The sites of a request, in the order of their first clusters; one if it has no <see cref="Request.Policies"/>.</summary>
    public static IReadOnlyList<RequestSite> SitesOf(Request request)
    {
        ArgumentNullException.ThrowIfNull(request);
        var clusters = request.Clusters?.All ?? [request.Cluster];
        return [.. clusters.GroupBy(request.PolicyOf).Select(site => new RequestSite(site.Key, [.. site]))];
    }

    /// <summary>The approvals by the people of one site's policy; all of them if the request has one site. None is verified here.</summary>
    public static IReadOnlyList<Approval> Own(
        Request request,
        IReadOnlyList<Approval> approvals,
        KeyPolicy policy,
        CertificateCache certificates
    ) => Own(request, approvals, approval => approval.Certificate, policy, certificates);

    /// <summary>
    /// The rejections by the people of one site's policy; all of them if the request has one site. None is verified here.
    /// </summary>
    public static IReadOnlyList<Rejection> Own(
        Request request,
        IReadOnlyList<Rejection> rejections,
        KeyPolicy policy,
        CertificateCache certificates
    ) => Own(request, rejections, rejection => rejection.Certificate, policy, certificates);

    /// <summary>How many holders must have their own site's approval.</summary>
    /// <param name="request">The request.</param>
    /// <param name="holders">The holders in force; for a creation or a restore, the new ones.</param>
    public static int HoldersNeeded(Request request, HolderSet holders)
    {
        ArgumentNullException.ThrowIfNull(holders);
        return request switch
        {
            ISharedKeyBirth => holders.Nodes.Length,
            RestoreShareRequest => 1,
            _ => QuorumOf(holders),
        };
    }

    /// <summary>Whether enough sites have approved for the request to be carried out.</summary>
    /// <param name="request">The request.</param>
    /// <param name="holders">The holders in force; for a creation or a restore, the new ones.</param>
    /// <param name="hasApproved">Whether a cluster's administrators have reached their quorum.</param>
    public static bool AreEnough(Request request, HolderSet holders, Func<ClusterId, bool> hasApproved)
    {
        ArgumentNullException.ThrowIfNull(hasApproved);
        return request switch
        {
            RestoreShareRequest restore => hasApproved(restore.Node.Cluster),
            RestoreSharedKeyRequest restore when !restore.Dealers.All(dealer => hasApproved(dealer.Cluster)) => false,
            ReshareKeyRequest reshare when Approving(reshare.Holders) < QuorumOf(reshare.Holders) => false,
            _ => HoldersNeeded(request, holders) <= Approving(holders),
        };

        int Approving(HolderSet set) => set.Nodes.Count(node => hasApproved(node.Cluster));
    }

    /// <summary>The sites that hold more than f shares, and so could use the key alone. None if the request has one site.</summary>
    public static IReadOnlyList<RequestSite> Crowded(Request request, HolderSet holders)
    {
        ArgumentNullException.ThrowIfNull(request);
        return request.Policies is null ? [] : [.. SitesOf(request).Where(site => site.SharesOf(holders) > holders.Faulty)];
    }

    private static int QuorumOf(HolderSet holders) => HolderSet.QuorumOf(holders.Nodes.Length, holders.Faulty);

    private static IReadOnlyList<T> Own<T>(
        Request request,
        IReadOnlyList<T> all,
        Func<T, ReadOnlyMemory<byte>> certificateOf,
        KeyPolicy policy,
        CertificateCache certificates
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(certificates);
        return request.Policies is null ? all : [.. all.Where(IsListed)];

        bool IsListed(T one) =>
            certificates.Parse(certificateOf(one).Span).Is(out var certificate, out _) && policy.Lists(PolicyAdmin.Of(certificate));
    }
}
