using VaultGrid.Cli.Files;
using VaultGrid.LocalGrid;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>The device's own key, under a passphrase, a token or a TPM.</summary>
internal static class DeviceKey
{
    private const string Owner = "this device";

    /// <summary>The program that talks to hardware, where that is the running one.</summary>
    public static string? Helper { get; set; }

    public static SecretIdentity Create(Invocation run, string directory, bool isFast)
    {
        using var passphrase = FromHardware(directory) ?? PassphraseSource.ReadNew(FileOf(run), Owner);
        return IdentityFile.Create(
            directory,
            passphrase,
            HardwareLock.IsIn(directory) ? HardwareLock.Cost
                : isFast ? Argon2idCost.UnsafeFast
                : null
        );
    }

    public static SecretIdentity Open(Invocation run, string directory)
    {
        using var passphrase = FromHardware(directory)
            ?? (IdentityFile.IsLocked(directory) ? PassphraseSource.Read(FileOf(run), Owner) : null);
        return IdentityFile.Open(directory, passphrase).OrEnd();
    }

    private static string? FileOf(Invocation run) =>
        run.Get(CommonOptions.PassphraseFile)
        ?? (Environment.GetEnvironmentVariable("VAULTGRID_PASSPHRASE_FILE") is { Length: > 0 } named ? named : null);

    private static SecretBytes? FromHardware(string directory)
    {
        try
        {
            return HardwareLock.IsIn(directory)
                ? HardwareLock.Open(directory, Helper ?? LocalProgram.Find(LocalProgram.Node)).OrEnd()
                : null;
        }
        catch (LocalGridException missing)
        {
            throw CommandEndedException.Usage(missing.Message);
        }
    }
}
