namespace VaultGrid.Client;

/// <summary>Whom a client asks, and when it asks the next.</summary>
internal sealed class DomainRoute
{
    private uint _turn;

    public static Refusal Nobody => new(RefusalCode.DomainForeign, "the Domain's Trust names no node of this grid");

    /// <summary>The nodes of a Trust; neighbouring calls begin at neighbouring nodes.</summary>
    public IReadOnlyList<NodeId> Nodes(TrustBody trust)
    {
        List<NodeId> nodes = [.. trust.Hsms.Select(hsm => hsm.Certificate.Identity.Node).OfType<NodeId>()];
        var turn = (int)(Interlocked.Increment(ref _turn) % (uint)Math.Max(1, nodes.Count));
        return [.. nodes.Skip(turn), .. nodes.Take(turn)];
    }

    public IReadOnlyList<ClusterId> Clusters(TrustBody trust) => [.. Nodes(trust).Select(node => node.Cluster).Distinct()];

    /// <summary>
    /// Which of two refusals says more: what a node said of the call, then that one will answer soon, and least that one is down.
    /// </summary>
    public static Refusal Telling(Refusal? before, Refusal next) =>
        before is null || Weight(next.Code) > Weight(before.Code) ? next : before;

    /// <summary>True where another node may answer what this one can't: it is down, busy, retired, or not named any more.</summary>
    public static bool GoesOn(RefusalCode code) =>
        code.IsRetriable()
        || code.IsNodeLocal()
        || code
            is RefusalCode.EnclaveFault
                or RefusalCode.TrustSuperseded
                or RefusalCode.TrustRetired
                or RefusalCode.TrustStranger
                or RefusalCode.DomainForeign
                or RefusalCode.CertificateRevoked
                or RefusalCode.CertificateExpired;

    private static int Weight(RefusalCode code) =>
        !code.IsRetriable() ? 2
        : CallAgain.Helps(code) ? 1
        : 0;
}
