namespace VaultGrid.Pkcs11;

/// <summary>A list in the C heap, which is wiped when it is freed. The default value is empty. A copy takes over the memory.</summary>
internal unsafe struct NativeList<T> : IDisposable
    where T : unmanaged
{
    private T* _items;
    private int _capacity;

    public int Count { get; private set; }

    public readonly Span<T> Items => new(_items, Count);

    public readonly T* AddressOf(int index) => _items + index;

    /// <summary>Appends items of undefined content. Returns false, like the two methods below, if memory has run out.</summary>
    public bool TryGrow(int count)
    {
        var total = Count + count;
        if (total > _capacity)
        {
            var capacity = Math.Max(total, 2 * _capacity);
            var items = (T*)Libc.Allocate((nint)capacity * sizeof(T));
            if (items is null)
                return false;
            Items.CopyTo(new Span<T>(items, capacity));
            Dispose();
            _items = items;
            _capacity = capacity;
        }

        Count = total;
        return true;
    }

    public bool TryAdd(T item) => TryAdd(new ReadOnlySpan<T>(in item));

    public bool TryAdd(scoped ReadOnlySpan<T> items)
    {
        if (!TryGrow(items.Length))
            return false;
        items.CopyTo(Items[^items.Length..]);
        return true;
    }

    /// <summary>Moves the last item into the gap.</summary>
    public void RemoveAt(int index) => _items[index] = _items[--Count];

    public void Dispose()
    {
        if (_items is not null)
            Libc.Wipe(_items, (nint)_capacity * sizeof(T));
        Libc.Free(_items);
        this = default;
    }
}
