using VaultGrid.Testing.Hardware;

namespace VaultGrid.Testing.Guards;

public sealed partial class ReachedRefusals
{
    static partial void LeaveOut(List<string> folders)
    {
        // They start and confine a whole process, so their tests have processes of their own.
        folders.AddRange(["Hosting", "Sandbox"]);

        // Their tests are skipped then.
        if (SoftHsm.Module is null)
            folders.Add("Pkcs11");
        if (!SoftTpm.IsInstalled)
            folders.Add("Tpm");
    }
}
