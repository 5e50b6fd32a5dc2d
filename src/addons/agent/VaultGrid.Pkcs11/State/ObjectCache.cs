namespace VaultGrid.Pkcs11;

/// <summary>The agent's list of objects. Clients make thousands of calls to list keys, and all of them are answered from here.</summary>
internal static class ObjectCache
{
    private const long LifetimeInMilliseconds = 1000;

    private static NativeList<byte> _list;
    private static NativeList<ulong> _handles;
    private static NativeList<int> _offsets;
    private static long _askedAt;

    /// <summary>Needs the gate, as do the objects that it counts.</summary>
    public static int Count => _handles.Count;

    private static long Now
    {
        get
        {
            Libc.GetTime(Libc.MonotonicClock, out var time);
            return (time.Seconds * 1000) + (time.Fraction / 1_000_000);
        }
    }

    public static TokenObject At(int index) => new(_list.Items[_offsets.Items[index]..]);

    public static bool TryFind(Slot slot, ulong handle, out TokenObject found)
    {
        var index = _handles.Items.IndexOf(handle);
        found = index < 0 ? default : At(index);
        return index >= 0 && found.Slot == slot;
    }

    public static void Clear()
    {
        _list.Dispose();
        _handles.Dispose();
        _offsets.Dispose();
    }

    /// <summary>Asks the agent if there is no list yet. Call it outside the gate.</summary>
    public static bool EnsureLoaded() => Load(long.MaxValue);

    /// <summary>Asks the agent if the list is a second old. While the agent is down, the list stays. Call it outside the gate.</summary>
    public static bool Refresh() => Load(LifetimeInMilliseconds);

    private static bool Load(long lifetime)
    {
        Span<byte> revision = stackalloc byte[ObjectList.RevisionLength];
        using (Gate.Enter())
        {
            if (_list.Count == 0)
                revision = [];
            else if (Now - _askedAt < lifetime)
                return true;
            _list.Items[..revision.Length].CopyTo(revision);
            _askedAt = Now;
        }

        var result = AgentClient.Call(RequestKind.ListObjects, 0, 0, revision, [], out var list);
        var count = 0;
        var isNew = result == ReturnValue.Ok && ObjectList.TryCount(list.Items, out count);
        using (Gate.Enter())
        {
            if (isNew)
                Replace(list, count);
            else
                list.Dispose();
            return _list.Count > 0;
        }
    }

    private static void Replace(NativeList<byte> list, int count)
    {
        Clear();
        _list = list;
        if (!_handles.TryGrow(count) || !_offsets.TryGrow(count))
        {
            Clear();
            return;
        }

        for (int index = 0, offset = ObjectList.RevisionLength; index < count; index++)
        {
            _offsets.Items[index] = offset;
            _handles.Items[index] = At(index).Handle;
            offset += At(index).Length;
        }
    }
}
