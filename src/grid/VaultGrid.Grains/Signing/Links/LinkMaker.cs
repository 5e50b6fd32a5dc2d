namespace VaultGrid.Grains.Signing;

/// <summary>
/// Has the holders of one key make their links: when a session needs one, and the others in idle time. A new link ends the sessions on the
/// old one, so callers share one session for a pair, and a pair is linked again only when a try has missed its newest link. Used on the
/// turns of one activation.
/// </summary>
/// <param name="coordination">The silo's services.</param>
/// <param name="linking">Told of each pair whose link is about to be replaced.</param>
internal sealed class LinkMaker(SessionCoordination coordination, Action<ImmutableArray<NodeId>> linking)
{
    private readonly Dictionary<(uint Version, NodeId First, NodeId Second), LinkSession> _links = [];

    /// <summary>The link of each pair of these signers, which are in ascending order; those that are missing are begun.</summary>
    public List<LinkSession> Of(SigningGroup group, ImmutableArray<NodeId> signers) =>
        [.. Pairs(signers).Select(pair => Find(group, pair) ?? Begin(group, pair))];

    /// <summary>Begins one link that two of these holders lack, and that no alarm blocks; null where there is none.</summary>
    public LinkSession? BeginMissing(SigningGroup group, ImmutableArray<NodeId> holders) =>
        Pairs(SignerChoice.Ascending(holders))
            .Where(pair => Find(group, pair) is null && !group.Penalties.IsBlocked(pair))
            .Select(pair => Begin(group, pair))
            .FirstOrDefault();

    private static IEnumerable<ImmutableArray<NodeId>> Pairs(ImmutableArray<NodeId> nodes) =>
        nodes.SelectMany((first, place) => nodes.Skip(place + 1).Select(second => ImmutableArray.Create(first, second)));

    private LinkSession? Find(SigningGroup group, ImmutableArray<NodeId> pair) =>
        _links.TryGetValue((group.Key.ShareVersion, pair[0], pair[1]), out var known) && !known.IsLost ? known : null;

    private LinkSession Begin(SigningGroup group, ImmutableArray<NodeId> pair)
    {
        var version = group.Key.ShareVersion;
        foreach (var outdated in _links.Keys.Where(link => link.Version < version).ToList())
            _links.Remove(outdated);

        var drive = new SessionDrive(coordination, group with { Flow = LinkFlow.Instance, Links = null }, pair);
        var link = (version, pair[0], pair[1]);

        // Another site may have made it, or replaced ours. A new one would end that site's sessions, and have it link again in turn.
        if (group.Candidates.Home is not null && _links.GetValueOrDefault(link) is not { IsAssumed: true })
            return _links[link] = new LinkSession(drive);
        linking(pair);
        return _links[link] = new LinkSession(drive, coordination.Stopping);
    }
}
