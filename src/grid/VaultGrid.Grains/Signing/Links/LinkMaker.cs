namespace VaultGrid.Grains.Signing;

/// <summary>
/// Has the holders of one key make the links that their sessions need, when the first one does. A new link ends the sessions on the old
/// one, so callers share one session for a pair, and a pair is linked again only when a try has missed its newest link. Used on the turns
/// of one activation.
/// </summary>
/// <param name="coordination">The silo's services.</param>
/// <param name="linking">Told of each pair whose link is about to be replaced.</param>
internal sealed class LinkMaker(SessionCoordination coordination, Action<ImmutableArray<NodeId>> linking)
{
    private readonly Dictionary<(uint Version, NodeId First, NodeId Second), LinkSession> _links = [];

    /// <summary>The link of each pair of these signers, which are in ascending order; those that are missing are begun.</summary>
    public List<LinkSession> Of(SigningGroup group, ImmutableArray<NodeId> signers) =>
        [.. signers.SelectMany((first, place) => signers.Skip(place + 1).Select(second => Of(group, first, second)))];

    private LinkSession Of(SigningGroup group, NodeId first, NodeId second)
    {
        var version = group.Key.ShareVersion;
        if (_links.TryGetValue((version, first, second), out var known) && !known.IsLost)
            return known;
        foreach (var outdated in _links.Keys.Where(pair => pair.Version < version).ToList())
            _links.Remove(outdated);

        linking([first, second]);
        var drive = new SessionDrive(coordination, group with { Flow = LinkFlow.Instance, Links = null }, [first, second]);
        return _links[(version, first, second)] = new LinkSession(drive, coordination.Stopping);
    }
}
