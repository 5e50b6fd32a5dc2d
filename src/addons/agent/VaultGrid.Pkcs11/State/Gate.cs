using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

/// <summary>
/// The one lock over the module's state. It isn't held while a call waits for the agent or hashes. A fork takes it too, so the child gets
/// the state in one piece.
/// </summary>
internal readonly unsafe ref struct Gate : IDisposable
{
    private static Libc.Mutex _mutex;
    private static int _watchesForks;

    public static Gate Enter()
    {
        Libc.Lock(ref _mutex);
        return default;
    }

    /// <summary>Registers the fork handlers once. Call it outside the gate, which a fork takes while it holds their list.</summary>
    public static bool WatchForks()
    {
        if (Interlocked.Exchange(ref _watchesForks, 1) == 1 || Libc.AtFork(&BeforeFork, &InParent, &InChild) == 0)
            return true;
        _watchesForks = 0;
        return false;
    }

    public void Dispose() => Libc.Unlock(ref _mutex);

    [UnmanagedCallersOnly]
    private static void BeforeFork() => Libc.Lock(ref _mutex);

    [UnmanagedCallersOnly]
    private static void InParent() => Libc.Unlock(ref _mutex);

    [UnmanagedCallersOnly]
    private static void InChild()
    {
        _mutex = default;
        Library.ContinueInChild();
    }
}
