namespace VaultGrid.Enclave.Contracts;

/// <summary>Chooses who opens which share of a backup in a restore, so that no device sees two.</summary>
public static class RestoreDealers
{
    /// <summary>Pairs up to f + 1 shares with holders. Fewer come back only where no choice has more.</summary>
    /// <param name="version">The version that was backed up.</param>
    /// <param name="shares">The shares whose files are at hand.</param>
    /// <param name="holders">The new holders that answer.</param>
    /// <param name="earlier">What is known of earlier restores.</param>
    public static IReadOnlyList<(byte Share, NodeId Node)> Choose(
        KeyVersion version,
        IReadOnlyList<byte> shares,
        IReadOnlyList<KeyHolder> holders,
        IEnumerable<ShareOpening> earlier
    )
    {
        ArgumentNullException.ThrowIfNull(version);
        var hash = version.Hash();
        var opened = earlier.Where(each => each.Version == hash).ToList();
        var allowed =
            from share in shares
            from holder in holders
            where ShareOpening.KnownTo(holder, version, opened).All(known => known == share)
            select new ShareOpening(hash, share, holder);

        var left = allowed.ToList();
        var chosen = new List<(byte Share, NodeId Node)>();
        while (chosen.Count <= version.Faulty && left.MinBy(each => NewsOf(each, version, opened)) is { } best)
        {
            chosen.Add((best.Share, best.Opener.Node));
            opened.Add(best);
            left.RemoveAll(each => each.Share == best.Share || each.Opener == best.Opener);
        }

        return chosen;
    }

    // The least news first. A device that knows a share can open no other, so serving those first takes nobody's only choice.
    private static (bool ToDevice, bool ToNode, int SharesAtNode, bool ToCluster, int SharesAtCluster) NewsOf(
        ShareOpening next,
        KeyVersion version,
        List<ShareOpening> opened
    )
    {
        var (_, share, opener) = next;
        if (ShareOpening.KnownTo(opener, version, opened).Contains(share))
            return default;
        var atNode = ShareOpening.KnownAt(node => node == opener.Node, version, opened).ToList();
        var atCluster = ShareOpening.KnownAt(node => node.Cluster == opener.Node.Cluster, version, opened).ToList();
        return (true, !atNode.Contains(share), atNode.Count, !atCluster.Contains(share), atCluster.Count);
    }
}
