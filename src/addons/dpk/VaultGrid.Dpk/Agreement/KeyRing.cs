namespace VaultGrid.Dpk;

/// <summary>
/// The keys that peers have agreed on with this module, in memory. A busy peer displaces its own keys, not those of others.
/// </summary>
internal sealed class KeyRing(TimeProvider time) : IDisposable
{
    public const int Limit = 10_000,
        PeerLimit = 64;

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, PreSharedKey> _keys = [];

    /// <summary>Keeps a copy.</summary>
    public void Add(PreSharedKey key)
    {
        lock (_gate)
        {
            var now = time.GetUtcNow();
            if (_keys.Values.Count(kept => kept.Peer == key.Peer) >= PeerLimit)
                DropNeedsLock(_keys.Values.First(kept => kept.Peer == key.Peer));
            while (_keys.Count > 0 && _keys.GetAt(0).Value is var oldest && (_keys.Count >= Limit || oldest.Expires <= now))
                DropNeedsLock(oldest);
            _keys[key.Identity] = key.Clone();
        }
    }

    public PreSharedKey? Find(string identity)
    {
        lock (_gate)
            return _keys.TryGetValue(identity, out var key) && time.GetUtcNow() < key.Expires ? key.Clone() : null;
    }

    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var key in _keys.Values)
                key.Dispose();
            _keys.Clear();
        }
    }

    private void DropNeedsLock(PreSharedKey key)
    {
        _keys.Remove(key.Identity);
        key.Dispose();
    }
}
