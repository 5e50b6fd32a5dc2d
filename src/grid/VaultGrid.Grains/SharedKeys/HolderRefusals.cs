using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Picks the refusal that the caller of a change gets, where holders at other sites may lie. Pure.</summary>
internal static class HolderRefusals
{
    /// <summary>What more than f holders say, or else this site's own; what only f others say ends no request.</summary>
    /// <returns>Null where nobody refused.</returns>
    public static Refusal? Credible(IEnumerable<(NodeId Node, Refusal? Refusal)> asked, int faulty, OtherSites sites)
    {
        var refused = asked.Where(one => one.Refusal is not null).ToList();
        var credible = refused
            .Where(one => one.Refusal!.Code != RefusalCode.EnclaveDetached)
            .GroupBy(one => one.Refusal!.Code, (_, same) => same.OrderByDescending(one => sites.IsLocal(one.Node)).ToList())
            .Where(same => same.Count > faulty || sites.IsLocal(same[0].Node))
            .MaxBy(same => same.Count);
        if (credible is not null || refused.Count == 0)
            return credible?[0].Refusal;
        var words = refused.Select(one => $"{one.Node}: {one.Refusal!.Code.Name()}");
        return new Refusal(RefusalCode.GridUnavailable, $"too few holders take part ({string.Join(", ", words)})");
    }
}
