using System.Security.Cryptography;
using VaultGrid.Crypto;

namespace VaultGrid.Ceremony.Keys;

/// <summary>Private keys as files: written as encrypted PKCS#8 in PEM, read in every form of a <see cref="CredentialFile"/>.</summary>
public static class SigningKeyFile
{
    private const int LargestFile = 64 * 1024;

    /// <summary>Writes the key, encrypted, readable by its owner alone.</summary>
    public static void Write(string path, SigningKey key, SecretBytes passphrase, KeyProtection protection) =>
        DurableFile.Write(path, ToPem(key, passphrase, protection));

    /// <summary>What such a file holds.</summary>
    public static string ToPem(SigningKey key, SecretBytes passphrase, KeyProtection protection)
    {
        ArgumentNullException.ThrowIfNull(key);
        var software = key as SoftwareSigningKey ?? throw new ArgumentException("A key on a token can't be written.", nameof(key));
        return WithBytes(passphrase, bytes => software.ExportEncrypted(bytes, protection)) + "\n";
    }

    /// <summary>
    /// Reads a key. <c>resource.unknown</c>: no such file; <c>input.malformed</c>, <c>input.unsupported</c>, <c>store.sealed</c>: as
    /// <see cref="CredentialFile.OpenKey"/> has them; <c>certificate.weak</c>: neither P-256 nor RSA of at least 3072 bits.
    /// </summary>
    /// <param name="path">The file.</param>
    /// <param name="passphrase">UTF-8; null where the file isn't encrypted.</param>
    public static Outcome<SigningKey> Read(string path, SecretBytes? passphrase)
    {
        var file = new FileInfo(path);
        if (!file.Exists)
            return new Refusal(RefusalCode.ResourceUnknown, $"there is no key file {path}");
        if (file.Length > LargestFile)
            return new Refusal(RefusalCode.InputTooLarge, $"{path} is too large for a key file");

        if (!CredentialFile.Load(path).Is(out var loaded, out var refusal))
            return refusal;
        if (passphrase is not null)
            loaded.UsePassphrase(passphrase);
        using (loaded)
            return Open(loaded);
    }

    /// <summary>The same of a file that is loaded.</summary>
    public static Outcome<SigningKey> Open(CredentialFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return file.OpenKey().Then<SigningKey>(key => SoftwareSigningKey.Own(key).Is(out var own, out var weak) ? own : file.Named(weak));
    }

    private static T WithBytes<T>(SecretBytes passphrase, Func<byte[], T> use)
    {
        ArgumentNullException.ThrowIfNull(passphrase);

        // Pinned, so that the collector leaves no second copy behind.
        var bytes = GC.AllocateArray<byte>(passphrase.Length, pinned: true);
        try
        {
            passphrase.CopyTo(bytes);
            return use(bytes);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }
}
