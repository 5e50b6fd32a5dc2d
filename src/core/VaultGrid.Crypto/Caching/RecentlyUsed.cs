using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Crypto;

/// <summary>A bounded cache that evicts the least recently used entries. It wipes nothing, so it is not for secrets. Thread-safe.</summary>
/// <remarks>
/// Entries live in two generations. When the young one has half of the capacity, it replaces the old one, and a hit in the old one moves
/// to the young. So an entry stays at least until others that weigh half of the capacity have been used after it.
/// </remarks>
/// <param name="capacity">The greatest total weight.</param>
/// <param name="weigh">A value's weight, which must not change.</param>
public sealed class RecentlyUsed<TKey, TValue>(long capacity, Func<TValue, long> weigh)
    where TKey : notnull
{
    private readonly Lock _gate = new();
    private Dictionary<TKey, TValue> _young = [];
    private Dictionary<TKey, TValue> _old = [];
    private long _weight;

    /// <summary>A cache of at most <paramref name="capacity"/> entries.</summary>
    public RecentlyUsed(long capacity, IEqualityComparer<TKey>? comparer = null)
        : this(capacity, _ => 1) => _young = new(comparer);

    /// <summary>The number of entries.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
                return _young.Count + _old.Count;
        }
    }

    /// <summary>The key's value, or the type's default.</summary>
    public TValue? Find(TKey key) => TryFind(key, out var value) ? value : default;

    /// <summary>Looks a key up, which counts as a use.</summary>
    public bool TryFind(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        lock (_gate)
        {
            if (_young.TryGetValue(key, out value))
                return true;
            if (!_old.Remove(key, out value))
                return false;
            Keep(key, value);
            return true;
        }
    }

    /// <summary>Adds a value, unless the key has one in the young generation. For keys that determine their values.</summary>
    public void Add(TKey key, TValue value)
    {
        lock (_gate)
        {
            if (!_young.ContainsKey(key))
                Set(key, value);
        }
    }

    /// <summary>Adds or replaces the key's value.</summary>
    public void Set(TKey key, TValue value)
    {
        lock (_gate)
        {
            TryRemove(key, out _);
            Keep(key, value);
        }
    }

    /// <summary>The key's value; <paramref name="value"/> is added if the key has none. Atomic.</summary>
    public TValue GetOrAdd(TKey key, TValue value) => AddOrUpdate(key, value, cached => cached);

    /// <summary>Adds a value, or replaces the cached one by the result of <paramref name="update"/>. Atomic.</summary>
    /// <returns>The value that is cached now.</returns>
    public TValue AddOrUpdate(TKey key, TValue value, Func<TValue, TValue> update)
    {
        lock (_gate)
        {
            var current = TryFind(key, out var cached) ? update(cached) : value;
            Set(key, current);
            return current;
        }
    }

    /// <summary>Removes the key's entry; false if it has none.</summary>
    public bool TryRemove(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        lock (_gate)
        {
            if (!_young.Remove(key, out value))
                return _old.Remove(key, out value);
            _weight -= weigh(value);
            return true;
        }
    }

    /// <summary>Removes all entries.</summary>
    public void Clear()
    {
        lock (_gate)
            (_young, _old, _weight) = (new(_young.Comparer), [], 0);
    }

    private void Keep(TKey key, TValue value)
    {
        var weight = weigh(value);
        if (_weight + weight > capacity / 2)
            (_old, _young, _weight) = (_young, new(_young.Comparer), 0);
        _young[key] = value;
        _weight += weight;
    }
}
