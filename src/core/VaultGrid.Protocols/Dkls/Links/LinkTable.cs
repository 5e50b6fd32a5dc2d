using System.Diagnostics;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// An enclave's links, in memory only: at most one for each version of a key and device of a peer. Whatever takes a link out of the
/// table burns it. It also bounds the memory of the sessions that make and use links (Dkls/SPEC.md, "Secrets and memory"). Any thread may
/// call.
/// </summary>
/// <param name="capacity">The most links; one more evicts the one that was leased least recently.</param>
[DebuggerDisplay("LinkTable(redacted)")]
public sealed class LinkTable(int capacity = LinkTable.DefaultCapacity) : IDisposable
{
    /// <summary>Links with six peers for each of an enclave's 1,024 keys. Each takes 12 KB of the heap.</summary>
    public const int DefaultCapacity = 6 * 1024;

    /// <summary>The most pairs of a signing session and one of its peers.</summary>
    internal const int MostPairings = 1024;

    /// <summary>The most links outside the table: being made, or burnt and still held by a session.</summary>
    internal const int MostOutside = 64;

    private readonly Lock _gate = new();
    private readonly Dictionary<Name, (Link Link, long Used)> _links = [];
    private readonly List<Link> _removed = [];
    private int _pairings;
    private int _making;
    private long _uses;
    private bool _isDisposed;

    /// <summary>How many links can be used.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
                return _links.Values.Count(entry => !entry.Link.IsBurnt);
        }
    }

    /// <summary>Burns the links of a key: it was refreshed, reshared or deleted.</summary>
    /// <param name="key">The hash of the key's birth record.</param>
    public void Burn(Hash256 key)
    {
        lock (_gate)
        {
            foreach (var name in _links.Keys.Where(name => name.Key == key).ToList())
                Remove(name);
        }
    }

    /// <summary>Burns all links, and any that is made later.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            foreach (var name in _links.Keys.ToList())
                Remove(name);
        }
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "LinkTable(redacted)";

    /// <summary>Keeps a new link for the key and version of a session, in place of an older one.</summary>
    internal void Add(SessionHeader header, DklsHolder peer, LinkSecrets secrets)
    {
        var name = new Name(header.Key, header.ShareVersion, peer.Device);
        using var open = secrets;
        var link = new Link(new SealedLink(open));
        lock (_gate)
        {
            Remove(name);
            _links.Add(name, (link, ++_uses));
            if (_isDisposed || _links.Count > capacity)
                Remove(_links.MinBy(entry => entry.Value.Link.IsBurnt ? 0 : entry.Value.Used).Key);
        }
    }

    /// <summary>Leases the link with a peer for a session; null if there is none, or it is burnt.</summary>
    internal Link.Lease? TryLease(SessionHeader header, DklsHolder peer)
    {
        var name = new Name(header.Key, header.ShareVersion, peer.Device);
        lock (_gate)
        {
            if (!_links.TryGetValue(name, out var entry))
                return null;
            _links[name] = (entry.Link, ++_uses);
            return entry.Link.TryLease();
        }
    }

    /// <summary>Takes room for a signing session until the result is disposed of; null if there is none.</summary>
    internal IDisposable? TryReserveSigning(int peers)
    {
        lock (_gate)
        {
            if (_pairings + peers > MostPairings)
                return null;
            _pairings += peers;
            return new Reservation(_gate, () => _pairings -= peers);
        }
    }

    /// <summary>The same for a session that makes a link.</summary>
    internal IDisposable? TryReserveLink()
    {
        lock (_gate)
        {
            _removed.RemoveAll(link => link.IsWiped);
            if (_making + _removed.Count >= MostOutside)
                return null;
            _making++;
            return new Reservation(_gate, () => _making--);
        }
    }

    private void Remove(Name name)
    {
        if (!_links.Remove(name, out var entry))
            return;
        entry.Link.Burn();
        if (!entry.Link.IsWiped)
            _removed.Add(entry.Link);
    }

    private readonly record struct Name(Hash256 Key, uint Version, Hash256 Device);

    private sealed class Reservation(Lock gate, Action giveBack) : IDisposable
    {
        private bool _isReturned;

        public void Dispose()
        {
            lock (gate)
            {
                if (!_isReturned)
                    giveBack();
                _isReturned = true;
            }
        }
    }
}
