using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Safety;

/// <summary>Decides which nodes count as holders, from what the nodes of this grid last reported. For one survey.</summary>
internal sealed class HolderJudge(
    IReadOnlyDictionary<NodeId, NodeReport> nodes,
    TrustedAuthorities? trusted,
    CertificateCache certificates,
    DateTimeOffset now
)
{
    private readonly Dictionary<RoleCertificate, Lack?> _lapses = [];
    private readonly Dictionary<NodeId, Lack?> _unusable = [];
    private readonly HashSet<(NodeId Node, Hash256 Key)> _held =
    [
        .. nodes.Values.SelectMany(node => node.Keys, (node, key) => (node.Node, key.Key)),
    ];

    /// <summary>The members of a cluster, as holders of a key that each should have a copy of.</summary>
    public IEnumerable<Holder> OfCopies(ClusterId cluster, Hash256 key) =>
        from node in nodes.Values
        where node.Node.Cluster == cluster && node is { Membership: not null, Phase: not (NodeReport.Retired or NodeReport.Certified) }
        orderby node.Node.Index
        select new Holder(node.Node, Worse(LackOf(node), _held.Contains((node.Node, key)) ? null : Lack.NoCopy));

    /// <summary>The holder of a share. One at another site has only its statement to go by.</summary>
    public Holder OfShare(Hash256 key, ShareHolderReport share)
    {
        var unusable =
            !nodes.TryGetValue(share.Node, out var node) ? LapseOf(share.Certificate)
            : node.Phase != NodeReport.Detached && node.DeviceKey != share.Device ? Lack.Replaced
            : LackOf(node);

        // Such an enclave states nothing, but its status still lists its keys.
        var awaitsRoutine = share.AwaitsLists || unusable == Lack.Expired;
        Lack? ofShare = share.State switch
        {
            ShareReport.Held => share.IsReplacement ? Lack.Unrecorded : null,
            ShareReport.Silent when !awaitsRoutine => Lack.Silent,
            ShareReport.Silent when node is null || _held.Contains((share.Node, key)) => share.IsReplacement ? Lack.Unrecorded : Lack.Lists,
            _ => Lack.NoShare,
        };
        return new Holder(share.Node, Worse(unusable, ofShare));
    }

    /// <summary>True where the nodes' reports don't already explain an earlier answer, so that asking again may tell more.</summary>
    public bool IsInDoubt(ShareHolderReport share) =>
        !nodes.TryGetValue(share.Node, out var node) || (LackOf(node) is null && share.State != ShareReport.Held);

    // The routine renews a certificate, so its end must not hide what the routine doesn't mend.
    private static Lack? Worse(Lack? first, Lack? second) =>
        first == Lack.Expired && second is not (null or Lack.Lists or Lack.Unrecorded) ? second : first ?? second;

    private Lack? LackOf(NodeReport node)
    {
        if (_unusable.TryGetValue(node.Node, out var known))
            return known;
        Lack? ofPhase = node.Phase switch
        {
            NodeReport.Member => null,
            NodeReport.Detached => Lack.Silent,
            NodeReport.Held => Lack.Held,
            _ => Lack.Replaced,
        };
        return _unusable[node.Node] = Worse(LapseOf(node.Certificate), ofPhase);
    }

    // Overdue lists stop every key alike and lose none: that is for the expiries to tell.
    private Lack? LapseOf(ReadOnlyMemory<byte> der)
    {
        if (trusted is null || !certificates.Parse(der.Span).Is(out var certificate, out _))
            return null;
        if (_lapses.TryGetValue(certificate, out var known))
            return known;
        var latest = now < trusted.HighestSignedTime ? trusted.HighestSignedTime : now;
        var verified = ChainVerifier.Verify(certificate, CertificateRole.Device, trusted, latest, OverdueLists.Tolerated);
        return _lapses[certificate] = verified.Refusal?.Code switch
        {
            RefusalCode.CertificateRevoked => Lack.Revoked,
            RefusalCode.CertificateExpired => Lack.Expired,
            _ => null,
        };
    }
}
