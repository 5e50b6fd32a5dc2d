namespace VaultGrid.Client;

/// <summary>Collects holders' statements about a key across sites, until more say the same than can lie. Safe from any thread.</summary>
/// <remarks>
/// A statement names its own holders and f, and a site can name as many devices as it likes. So statements are counted among the holders
/// of the creation request, which the key hash covers. Once the key was reshared they must be of several sites instead.
/// </remarks>
/// <param name="pins">Say which clusters are one site.</param>
/// <param name="creation">The request that made the key, verified against the key hash.</param>
/// <param name="clusters">All clusters that are known to hold the key, or to have held it.</param>
internal sealed class SiteAgreement(PinSet pins, Request creation, IReadOnlyCollection<ClusterId> clusters)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<NodeId, StateStatement> _said = [];
    private readonly HolderSet _first = ((ISharedKeyBirth)creation).Holders;

    /// <summary>One statement for each thing that enough holders agree on. During a change there may be two.</summary>
    public IReadOnlyList<StateStatement> Agreed
    {
        get
        {
            lock (_gate)
                return [.. _said.Values.Where(IsAgreed)];
        }
    }

    /// <summary>How many holders have stated the key.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
                return _said.Count;
        }
    }

    /// <summary>Takes the verified statement of a holder.</summary>
    /// <returns>True if its cluster has no more holders to hear.</returns>
    public bool Take(StateStatement state)
    {
        var holders = state.Key!.Standing == KeyStanding.Deleted ? _first.Nodes : state.Key.Holders;
        lock (_gate)
        {
            _said[state.Node] = state;
            return holders.Where(node => node.Cluster == state.Node.Cluster).All(_said.ContainsKey);
        }
    }

    private static bool SayTheSame(StateStatement one, StateStatement other)
    {
        var (key, same) = (one.Key!, other.Key!);
        return (key.Standing == KeyStanding.Deleted, key.Policy, key.PolicyNumber, key.Shares, key.Needed)
                == (same.Standing == KeyStanding.Deleted, same.Policy, same.PolicyNumber, same.Shares, same.Needed)
            && key.Holders.SequenceEqual(same.Holders)
            && key.Clusters.SequenceEqual(same.Clusters)
            && PublicBytes.Equal(key.PublicKey.Span, same.PublicKey.Span)
            && Equals(one.Account, other.Account);
    }

    private bool IsAgreed(StateStatement state)
    {
        var key = state.Key!;
        List<NodeId> agreeing = [.. _said.Values.Where(other => SayTheSame(state, other)).Select(other => other.Node)];
        if (clusters.All(creation.IsFor) && agreeing.Count(_first.Contains) > _first.Faulty)
            return true;

        var sites = Math.Max(2, Math.Min(_first.Faulty + 1, SiteApprovals.SitesOf(creation).Count - 1));
        var holding = key.Standing == KeyStanding.Deleted ? agreeing : agreeing.FindAll(key.Holders.Contains);
        return holding.Count >= key.Needed && pins.CountSites(holding.Select(node => node.Cluster)) >= sites;
    }
}
