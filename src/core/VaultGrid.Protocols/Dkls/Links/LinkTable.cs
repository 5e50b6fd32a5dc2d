using System.Diagnostics;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// An enclave's links, in memory only: at most one for each version of a key and device of a peer. Whatever takes a link out of the
/// table burns it. Any thread may call.
/// </summary>
/// <param name="capacity">
/// The most links. One more evicts from the key that has the most, so no key's holders can push out the few links of another.
/// </param>
[DebuggerDisplay("LinkTable(redacted)")]
public sealed class LinkTable(int capacity = LinkTable.DefaultCapacity) : IDisposable
{
    /// <summary>Links with six peers for each of an enclave's 1,024 keys. Each takes 12 KB of the heap.</summary>
    public const int DefaultCapacity = 6 * 1024;

    private readonly Lock _gate = new();
    private readonly Dictionary<Name, (Link Link, long Used)> _links = [];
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
                Remove(LeastNeeded());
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

    private Name LeastNeeded()
    {
        var ofKey = _links.Keys.CountBy(name => name.Key).ToDictionary();
        return _links.MinBy(entry => (!entry.Value.Link.IsBurnt, -ofKey[entry.Key.Key], entry.Value.Used)).Key;
    }

    private void Remove(Name name)
    {
        if (_links.Remove(name, out var entry))
            entry.Link.Burn();
    }

    private readonly record struct Name(Hash256 Key, uint Version, Hash256 Device);
}
