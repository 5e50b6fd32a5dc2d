using VaultGrid.Cli.Files;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A recovery key's directory. Its passphrase is its own: it has to outlive every device.</summary>
internal static class RecoveryKey
{
    private const string Owner = "the recovery key";

    public static Option<string?> PassphraseFile() =>
        Inputs.Optional("--recovery-passphrase-file FILE", "The file with the recovery key's passphrase [default: ask]");

    public static string CardIn(string directory) => Path.Combine(directory, "recovery.card");

    public static RecoveryCard Create(string directory, string name, string? passphraseFile, bool isFast)
    {
        if ((Wired.CheckName(name).Refusal ?? IdentityFile.Obstacle(directory)) is { } obstacle)
            throw CommandEndedException.Refused(obstacle);
        using var passphrase = PassphraseSource.ReadNew(passphraseFile, Owner);
        using var identity = IdentityFile.Create(directory, passphrase, isFast ? Argon2idCost.UnsafeFast : null);
        var card = new RecoveryCard(name, identity.Public);
        OwnFiles.Write(CardIn(directory), card.ToText());
        return card;
    }

    public static SecretIdentity Open(string directory, string? passphraseFile)
    {
        if (IdentityFile.Obstacle(directory) is null)
            throw CommandEndedException.Usage(
                $"there is no recovery key in {directory}",
                "name the directory that 'vaultgrid device recovery-key' made"
            );
        using var passphrase = PassphraseSource.Read(passphraseFile, Owner);
        return IdentityFile.Open(directory, passphrase).OrEnd();
    }
}
