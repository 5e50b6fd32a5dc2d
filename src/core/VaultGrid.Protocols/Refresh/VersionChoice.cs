namespace VaultGrid.Protocols.Refresh;

/// <summary>When a receiver of a refresh or resharing may vote (SPEC.md). Pure.</summary>
public static class VersionChoice
{
    /// <summary>True where it may vote for the version that it has sealed its share of: a quorum has sealed theirs of the same.</summary>
    /// <param name="receivers">n and f of the receivers.</param>
    /// <param name="sealers">How many have sealed a share of that version, itself included.</param>
    public static bool MayVote(ThresholdParameters receivers, int sealers)
    {
        ArgumentNullException.ThrowIfNull(receivers);
        return sealers >= receivers.CertificateQuorum;
    }

    /// <summary>
    /// True where it may withdraw although its share is sealed: so many others have sealed another version, or withdrawn, that no quorum is
    /// left for this one.
    /// </summary>
    /// <param name="receivers">n and f of the receivers.</param>
    /// <param name="others">How many of them say so.</param>
    [Obsolete("Receivers agree on a request's end: use Settlement.")]
    public static bool MayWithdraw(ThresholdParameters receivers, int others)
    {
        ArgumentNullException.ThrowIfNull(receivers);
        return others > receivers.Parties - receivers.CertificateQuorum;
    }

    /// <summary>
    /// True where no version can come of it any more: two quorums share an honest receiver, and it doesn't both vote and withdraw.
    /// </summary>
    /// <param name="receivers">n and f of the receivers.</param>
    /// <param name="withdrawn">How many have withdrawn.</param>
    [Obsolete("Receivers agree on a request's end: use Settlement.")]
    public static bool IsOver(ThresholdParameters receivers, int withdrawn)
    {
        ArgumentNullException.ThrowIfNull(receivers);
        return withdrawn >= receivers.CertificateQuorum;
    }
}
