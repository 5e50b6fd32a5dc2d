namespace VaultGrid.Boot;

/// <summary>The user that the enclave runs as. Once it does, the machine has no other process, and so none of root's.</summary>
internal static class EnclaveUser
{
    private const uint Id = 1000;
    private const int LockedMemory = 8;
    private const ulong LockedBytes = 64 << 20;

    /// <summary>Gives it a file; the file's path.</summary>
    public static string Own(string path)
    {
        Linux.Must($"give {path} to the enclave", Linux.ChangeOwner(path, Id, Id));
        return path;
    }

    /// <summary>Replaces this process by a program of that user, with no environment. Returns only by throwing.</summary>
    public static void Become(string program, string[] arguments)
    {
        Linux.Must("allow locked memory", Linux.SetLimit(LockedMemory, [LockedBytes, LockedBytes]));
        Linux.Must("leave root's group", Linux.SetGroup(Id));
        Linux.Must("stop being root", Linux.SetUser(Id));
        Linux.Must($"start {program}", Linux.Execute(program, [program, .. arguments, null], [null]));
    }
}
