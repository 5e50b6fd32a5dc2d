namespace VaultGrid.Grains.Custodies;

/// <summary>
/// The keys that have signed as copied or dealt keys in this silo. A request doesn't name its key's custody, and a custody never changes,
/// so only a key's first signature asks whether it is shared. Any thread may call.
/// </summary>
internal sealed class UnsharedKeys
{
    private const int MaxKeys = 64 * 1024;

    private readonly RecentlyUsed<Hash256, bool> _keys = new(MaxKeys);

    public bool Contains(Hash256 key) => _keys.TryFind(key, out _);

    public void Add(Hash256 key) => _keys.Add(key, true);
}
