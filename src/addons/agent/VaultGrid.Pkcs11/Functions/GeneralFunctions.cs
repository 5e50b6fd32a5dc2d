using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

internal static unsafe class GeneralFunctions
{
    private const ulong OsLockingOk = 0x2; // CKF_OS_LOCKING_OK

    public static VersionNumber CryptokiVersion => new(2, 40);

    /// <summary>It counts changes of the module's behaviour, not releases: some clients put it into the URIs that they store.</summary>
    public static VersionNumber ModuleVersion => new(1, 0);

    public static ReadOnlySpan<byte> Manufacturer => "VaultGrid"u8;

    /// <summary>The module always locks, also for a caller that doesn't ask for it: after a fork many no longer do.</summary>
    [UnmanagedCallersOnly]
    public static ReturnValue Initialize(InitializeArguments* arguments)
    {
        var result = arguments is null ? ReturnValue.Ok : Check(*arguments);
        if (result != ReturnValue.Ok)
            return result;
        if (!Gate.WatchForks())
            return ReturnValue.HostMemory;

        using var gate = Gate.Enter();
        return Library.Initialize();
    }

    [UnmanagedCallersOnly]
    public static ReturnValue Finalize(void* reserved)
    {
        using var gate = Gate.Enter();
        return reserved is null ? Library.Finish() : ReturnValue.ArgumentsBad;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetInfo(LibraryInfo* info)
    {
        using var gate = Gate.Enter();
        if (!Library.IsInitialized)
            return ReturnValue.CryptokiNotInitialized;
        if (info is null)
            return ReturnValue.ArgumentsBad;

        *info = new LibraryInfo { CryptokiVersion = CryptokiVersion, LibraryVersion = ModuleVersion };
        Output.Pad(Manufacturer, info->Manufacturer, 32);
        Output.Pad("VaultGrid PKCS#11 module"u8, info->Description, 32);
        return ReturnValue.Ok;
    }

    private static ReturnValue Check(InitializeArguments arguments)
    {
        ReadOnlySpan<nint> callbacks = [arguments.CreateMutex, arguments.DestroyMutex, arguments.LockMutex, arguments.UnlockMutex];
        var hasCallbacks = callbacks.ContainsAnyExcept(0);
        if (arguments.Reserved != 0 || (hasCallbacks && callbacks.Contains(0)))
            return ReturnValue.ArgumentsBad;
        return hasCallbacks && (arguments.Flags & OsLockingOk) == 0 ? ReturnValue.CantLock : ReturnValue.Ok;
    }
}
