using System.CommandLine;
using System.Security.Cryptography;

namespace VaultGrid.Platform;

/// <summary>
/// The platform's own key as its command line makes and opens it: under a token, a TPM, a passphrase, or the file's mode alone.
/// </summary>
internal static class PlatformKey
{
    private const string Helper = "vaultgrid-node";

    public static Option<FileInfo> Passphrase { get; } =
        new("--passphrase-file") { Description = "File with the passphrase of the platform's key", HelpName = "FILE" };

    public static Outcome<SecretIdentity> Create(string directory, ParseResult given)
    {
        if (IdentityFile.Obstacle(directory) is { } obstacle)
            return obstacle;
        var cost = HardwareLock.Choose(directory, given.GetValue<string>) ? HardwareLock.Cost : null;
        return Use(directory, given, passphrase => IdentityFile.Create(directory, passphrase, cost));
    }

    public static Outcome<SecretIdentity> Open(string directory, ParseResult given) =>
        Use(directory, given, passphrase => IdentityFile.Open(directory, passphrase));

    private static Outcome<SecretIdentity> Use(string directory, ParseResult given, Func<SecretBytes?, Outcome<SecretIdentity>> use)
    {
        var (isInHardware, file) = (HardwareLock.IsIn(directory), given.GetValue(Passphrase));
        if (!isInHardware && file is null)
            return use(null);
        if (!(isInHardware ? HardwareLock.Open(directory, Helper) : Read(file!)).Is(out var passphrase, out var refusal))
            return refusal;
        using (passphrase)
            return use(passphrase);
    }

    private static Outcome<SecretBytes> Read(FileInfo file)
    {
        var bytes = File.ReadAllBytes(file.FullName);
        var passphrase = SavedText.Secret(bytes);
        CryptographicOperations.ZeroMemory(bytes);
        return passphrase is null ? new Refusal(RefusalCode.InputMalformed, $"{file} holds no passphrase") : passphrase;
    }
}
