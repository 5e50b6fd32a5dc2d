using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Ca;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>Holders make their own keys. The public half goes into the folder, and its fingerprint to the officer.</summary>
internal static class OwnKeys
{
    public static Step Make(Turn turn, IReadOnlyList<KeyHolder> holders) =>
        new(
            "make your key, and tell the officer its fingerprint",
            [.. holders.Select(holder => holder.Who)],
            who => turn.Folder.PublicKey(who) is not null,
            Step.AtOnce(() => Offer(turn, holders.Single(holder => holder.Who == turn.Me)))
        );

    public static string FingerprintOf(KeyHolder holder, CertificateKey key, CertificateKey? recovery) =>
        Comparison.FingerprintOf(Encoding.UTF8.GetBytes(holder.Identity.Uri), key.Spki, recovery?.Spki ?? default);

    /// <summary>Says the fingerprint until the key is certified. It comes from the holder's own files, never from the folder.</summary>
    public static void Remind(Turn turn, IEnumerable<KeyHolder> holders)
    {
        if (holders.FirstOrDefault(holder => holder.Who == turn.Me) is not { } me || turn.Folder.PublicKey(me.Who) is null)
            return;
        var key = PublicKeyOf(turn, me);
        if (!key.Equals(turn.Folder.Certificate(me.Who)?.Key))
            turn.Result("fingerprint", $"fingerprint of {me.Who}", FingerprintOf(me, key, RecoveryKeyOf(turn, me)));
    }

    /// <summary>The holder's own public key. Ends the command if the folder has another under their name.</summary>
    public static CertificateKey PublicKeyOf(Turn turn, KeyHolder me)
    {
        var (path, offered) = (turn.Home[$"{me.Files}.pub"], turn.Folder.PublicKeyPath(me.Who));
        var own = SharedFolder.Sound(path, CertificateFile.ReadPublicKey);
        return
            own is not null && own.Equals(turn.Folder.PublicKey(me.Who)) && Equals(RecoveryKeyOf(turn, me), turn.Folder.RecoveryKey(me.Who))
            ? own
            : throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.CertificateKey.Name(),
                own is null
                    ? $"the folder has a key of {me.Who}, and there is no {path}"
                    : $"the folder has another key of {me.Who} than yours",
                $"run this where you made your key (--home); if the folder's isn't yours, or yours is lost, tell the officer and delete {offered}"
            );
    }

    /// <summary>The participant's private key: a file or a token's URI.</summary>
    public static string PrivateKey(Turn turn, string files) => turn.Run.Get(turn.Options.Key) ?? turn.Home[$"{files}.key"];

    /// <summary>Signs with the key that a host, unlike its relay's, gives to no program. Empty where the host has none.</summary>
    public static byte[] SignAsHost(Turn turn, ReadOnlySpan<byte> statement)
    {
        var path = $"{HostKeyFiles(turn)}.key";
        if (!File.Exists(path))
            return [];
        using var key = OwnKey.Open(turn.Run, path, turn.Home[$"{turn.Me!.Id}/relay.pass"]);
        return key.SignStatement(statement);
    }

    private static string HostKeyFiles(Turn turn) => turn.Home[$"{turn.Me!.Id}/host"];

    private static CertificateKey MakeHostKey(Turn turn, string? passphraseFile)
    {
        var files = HostKeyFiles(turn);
        DurableFile.Delete($"{files}.key");
        DurableFile.Delete($"{files}.pub");
        return KeygenCommand.Make(files, SigningKeyKind.P256, file => PassphraseSource.ReadNew(passphraseFile, file), turn.IsFast);
    }

    private static CertificateKey? RecoveryKeyOf(Turn turn, KeyHolder me) =>
        SharedFolder.Sound(turn.Home[$"{me.Files}.recovery.pub"], CertificateFile.ReadPublicKey);

    private static void Offer(Turn turn, KeyHolder me)
    {
        if (turn.Run.IsGiven(turn.Options.Key) && me.Who.IsHost)
            throw CommandEndedException.Usage("--key is for people and clients: a relay's key is made in its host's directory");
        var files = turn.Home.Prepared(me.Files);
        var passphraseFile = me.Who.IsHost ? RandomPassphrase($"{files}.pass") : turn.PassphraseFile;
        var key = PrivateKey(turn, me.Files);
        CertificateKey made;
        if (turn.Run.IsGiven(turn.Options.Key) || File.Exists(key))
        {
            made = Publish(turn, key, passphraseFile, $"{files}.pub");
        }
        else
        {
            DurableFile.Delete($"{files}.pub");
            made = KeygenCommand.Make(
                files,
                SigningKeyKind.P256,
                file => turn.PassphraseOf(file, () => PassphraseSource.ReadNew(passphraseFile, file)),
                turn.IsFast
            );
            turn.Did($"made {key}");
        }

        if (me.Who.IsAdmin && turn.Run.Get(turn.Options.RecoveryKey) is { } recovery)
            _ = Publish(turn, recovery, passphraseFile, $"{files}.recovery.pub");

        // As a second key, which the officer's program of every release takes into the host's fingerprint.
        if (me.Who.IsHost && turn.Stays)
            DurableFile.Write($"{files}.recovery.pub", CertificateFile.PublicKeyToPem(MakeHostKey(turn, passphraseFile)));
        if (RecoveryKeyOf(turn, me) is { } own)
            DurableFile.Write(turn.Folder.RecoveryKeyPath(me.Who), CertificateFile.PublicKeyToPem(own));
        else
            DurableFile.Delete(turn.Folder.RecoveryKeyPath(me.Who));
        DurableFile.Write(turn.Folder.PublicKeyPath(me.Who), CertificateFile.PublicKeyToPem(made));
    }

    private static CertificateKey Publish(Turn turn, string privateKey, string? passphraseFile, string path)
    {
        using var key = OwnKey.Open(turn.Run, privateKey, passphraseFile);
        DurableFile.Write(path, CertificateFile.PublicKeyToPem(key.Public));
        return key.Public;
    }

    // A relay starts unattended, so nobody has to know its passphrase.
    private static string RandomPassphrase(string path)
    {
        if (File.Exists(path))
            return path;
        Span<byte> text = stackalloc byte[32];
        try
        {
            RandomNumberGenerator.Fill(text[..24]);
            _ = Base64.EncodeToUtf8InPlace(text, 24, out _);
            DurableFile.Write(path, text);
            return path;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }
}
