using System.Security.Cryptography;

namespace VaultGrid.Boot;

/// <summary>
/// What the store rests on. The hardware decides that, and no setting: where evidence can be had, no key lies on the disk.
/// </summary>
internal static class Sealing
{
    private const string Reports = "/sys/kernel/config/tsm/report/vaultgrid";
    private const string SnpDevice = "/dev/sev-guest";
    private const string TdxDevice = "/dev/tdx_guest";
    private const string Memory = "/run";

    /// <summary>Gives the enclave its devices and its store's directory; the options that name them.</summary>
    public static string[] Prepare()
    {
        if (File.Exists(SnpDevice))
        {
            Notices.Say("this machine has AMD SEV-SNP");
            GrantReports("inblob", "privlevel");
            _ = EnclaveUser.Own(SnpDevice);
            return ["--adapter", "tee", "--store", Store(DataDisk.Root)];
        }

        if (File.Exists(TdxDevice))
        {
            Notices.Say("this machine has Intel TDX, which has no sealing key: the store is kept in memory, and ends with the enclave");
            GrantReports("inblob");
            Machine.Mount("tmpfs", Memory, MountOptions.OnlyData);
            return ["--adapter", "tee", "--tee-ephemeral", "--store", Store(Memory), "--audit-limit", "128"];
        }

        Notices.Say("warning: this machine has no TEE: its host can read the keys, and a cluster that demands evidence refuses this node");
        return ["--sealing-key-file", KeyOnDisk(), "--store", Store(DataDisk.Root)];
    }

    private static void GrantReports(params string[] inputs)
    {
        Directory.CreateDirectory(Reports);
        foreach (var input in inputs)
            _ = EnclaveUser.Own(Path.Combine(Reports, input));
    }

    private static string Store(string parent)
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        return EnclaveUser.Own(Directory.CreateDirectory(Path.Combine(parent, "store"), Private).FullName);
    }

    private static string KeyOnDisk()
    {
        const string Key = DataDisk.Root + "/sealing.key";
        if (!File.Exists(Key))
        {
            // The store isn't made before its key is safely on the disk.
            File.WriteAllBytes(Key + ".new", RandomNumberGenerator.GetBytes(32));
            Linux.Synchronise();
            File.Move(Key + ".new", Key);
            Linux.Synchronise();
        }

        return DataDisk.Grant(Key);
    }
}
