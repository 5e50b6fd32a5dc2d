namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Has the sites of a key take turns at work that all of them find: each waits one period for every site before it, so that one does the
/// work and the next one where that is down. Used on the turns of the key's grain.
/// </summary>
internal sealed class SiteTurns(SharedKeyDesk desk)
{
    private Dictionary<string, long> _found = [];
    private Dictionary<string, long> _foundBefore = [];

    /// <summary>Begins a round. Work that the round before did not find again is forgotten.</summary>
    public void Begin() => (_foundBefore, _found) = (_found, []);

    /// <summary>True once this site has known of the work for as many periods as sites stand before it.</summary>
    /// <param name="work">Names the work.</param>
    /// <param name="order">The holders; their sites take turns in this order.</param>
    /// <param name="more">Periods that the first site waits too.</param>
    public bool HasCome(string work, IEnumerable<NodeId> order, int more = 0)
    {
        var since = _found[work] = _foundBefore.GetValueOrDefault(work, desk.Time.GetTimestamp());
        var before = order.Select(node => desk.Sites.Of(node.Cluster)).Distinct().TakeWhile(site => site is not null).Count();
        return desk.Time.GetElapsedTime(since) >= (before + more) * desk.Options.TendEvery;
    }
}
