namespace VaultGrid.Enclave;

/// <summary>
/// Where an enclave writes: its store, its socket's directory, its guard's, what its adapter needs. Nothing else is writable.
/// </summary>
internal static class SandboxPlaces
{
    /// <summary>The directories; the store's is made, the others have to be there.</summary>
    public static IReadOnlyList<string> Directories(EnclaveOptions options)
    {
        if (!Directory.Exists(options.Store))
            Directory.CreateDirectory(options.Store, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        List<string> all = [options.Store];
        if (options.Listen is null)
            all.Add(Parent(options.Socket));
        if (options.VersionGuard is { } guard)
            all.Add(Parent(guard));
        all.AddRange(options.Writable);
        return all;
    }

    /// <summary>The devices, and directories of them, that may be written to. The directory in configfs-tsm is made.</summary>
    public static IReadOnlyList<string> Devices(EnclaveOptions options)
    {
        var tpm = options.TpmTcti?.Split(':', 2) is ["device", { } device] ? device : "/dev/tpmrm0";
        List<string> all = ["/dev/null", tpm, .. options.Pkcs11Devices];
        if (options.Adapter == AdapterKind.Tee || options.TpmEvidence == TpmEvidence.Tsm)
        {
            TsmDevice.Prepare(options.TeePlaces.Report);
            all.Add(options.TeePlaces.Report);
        }

        if (options is { Adapter: AdapterKind.Tee, IsEphemeral: false })
            all.Add(SevGuest.Device);
        return all;
    }

    private static string Parent(string path) => Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/";
}
