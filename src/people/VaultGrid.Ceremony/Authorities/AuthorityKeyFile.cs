using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Pkcs11;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>A CA's private key in its folder: encrypted in <c>key.pem</c>, or on the token that the URI in <c>key.uri</c> names.</summary>
public static class AuthorityKeyFile
{
    private const string Pem = "key.pem";
    private const string Reference = "key.uri";

    /// <summary>True where a directory of CAs has keys on tokens and none in files, so that it has no passphrase.</summary>
    public static bool AreAllOnTokens(string directory) =>
        Directory.Exists(directory)
        && Directory.EnumerateFiles(directory, Reference, SearchOption.AllDirectories).Any()
        && !Directory.EnumerateFiles(directory, Pem, SearchOption.AllDirectories).Any();

    internal static bool IsOnToken(string folder) => File.Exists(Path.Combine(folder, Reference));

    internal static bool IsIn(string folder) => IsOnToken(folder) || File.Exists(Path.Combine(folder, Pem));

    internal static void Write(string folder, SigningKey key, SecretBytes passphrase, KeyProtection protection)
    {
        if (key.Token is { } uri)
            DurableFile.Write(Path.Combine(folder, Reference), uri.Text + "\n");
        else
            SigningKeyFile.Write(Path.Combine(folder, Pem), key, passphrase, protection);
    }

    internal static Outcome<SigningKey> Open(string folder, SecretBytes passphrase, AskForPin? askForPin)
    {
        var reference = Path.Combine(folder, Reference);
        if (!File.Exists(reference))
        {
            var key = SigningKeyFile.Read(Path.Combine(folder, Pem), passphrase);
            return key.Refusal is { Code: RefusalCode.ResourceUnknown } missing ? missing with { Reason = ReasonKind.CaKeyMissing } : key;
        }

        return Pkcs11Uri.Parse(File.ReadAllText(reference).Trim()).Is(out var uri, out var refusal)
            ? SigningKey.OnToken(uri, askForPin)
            : refusal with
            {
                Detail = $"{reference}: {refusal.Detail}",
            };
    }
}
