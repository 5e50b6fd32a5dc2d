namespace VaultGrid.Enclave;

/// <summary>Checks the native libraries at start: a missing one would otherwise be found by the first call that needs it.</summary>
internal static class Libraries
{
    /// <summary>Refuses with <c>enclave.fault</c>, naming the package to install.</summary>
    public static Outcome<Done> Check()
    {
        try
        {
            NativeLibraryCheck.Run();
            return default(Done);
        }
        catch (Exception broken)
            when (broken is DllNotFoundException or EntryPointNotFoundException or NativeCallException or LockedMemoryException)
        {
            return new Refusal(RefusalCode.EnclaveFault, broken.Message);
        }
    }
}
