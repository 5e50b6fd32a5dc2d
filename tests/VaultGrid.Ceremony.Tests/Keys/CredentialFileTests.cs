using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Crypto;

namespace VaultGrid.Ceremony.Tests.Keys;

/// <summary>Keys and certificates as OpenSSL writes them in all its ways.</summary>
public sealed class CredentialFileTests : IDisposable
{
    private const string Ec = "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key; ",
        Rsa = "openssl genrsa -out key 1024; ";
    private const string Certified = "openssl req -x509 -key key -subj /CN=x -out cert; ";
    private const string Pkcs8 = "openssl pkcs8 -topk8 -in key ",
        Pkcs12 = Certified + "openssl pkcs12 -export -in cert -inkey key ";

    private readonly string _folder = Directory.CreateTempSubdirectory("vg-").FullName;

    public static TheoryData<string> Encryptions =>
        [
            Ec + Pkcs8,
            Ec + Pkcs8 + "-outform der",
            Ec + Pkcs8 + "-v2 aes-128-cbc -v2prf hmacWithSHA1",
            Ec + Pkcs8 + "-scrypt",
            Rsa + Pkcs8 + "-v2 des3",
            Ec + Pkcs8 + "-v1 PBE-SHA1-3DES",
            Ec + Pkcs8 + "-v2 camellia-256-cbc",
            Ec + Pkcs8 + "-v2 aria-128-cbc",
            Ec + "openssl ec -in key -aes256",
            Rsa + "openssl rsa -in key -traditional -des3",
            Ec + Pkcs12,
            Rsa + Pkcs12,
            Ec + Pkcs12 + "-legacy",
        ];

    public static TheoryData<string> InTheClear =>
        [
            Ec + "cat key",
            "openssl ecparam -name prime256v1 -genkey | tee key",
            Rsa + "openssl rsa -in key -traditional",
            Rsa + "openssl rsa -in key -traditional -outform der",
            Ec + "openssl ec -in key -outform der",
            Ec + "openssl ec -in key -no_public",
            Ec + Pkcs8 + "-nocrypt -outform der",
            Ec + Pkcs12 + "-passout pass:",
            Ec + Certified + @"echo '0 is how this note begins' | cat - cert key | sed 's/^/  /; s/$/\r/' | iconv -t UTF-16",
            Ec + "echo '0 s:CN=x' | cat - key",
        ];

    [Theory, MemberData(nameof(Encryptions))]
    public void Every_encryption_opens_with_its_passphrase_and_no_other(string command)
    {
        using var file = Made(command + " -passout pass:ünïcode");
        AssertOpens(file, "ünïcode"u8);
        Assert.Null(file.Warning);
        Assert.Equal(
            new Refusal(RefusalCode.StoreSealed, "file: it doesn't open: a wrong passphrase, or a damaged file"),
            Open(file, "unicode"u8).Refusal
        );
        Assert.Equal(new Refusal(RefusalCode.StoreSealed, "file: it is encrypted: its passphrase is needed"), Open(file, []).Refusal);
    }

    [Theory, MemberData(nameof(InTheClear))]
    public void A_key_in_the_clear_opens_with_a_warning_whatever_stands_around_it(string command)
    {
        using var file = Made(command);
        AssertOpens(file, "of another key"u8);
        Assert.Contains("isn't encrypted", file.Warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("openssl genpkey -algorithm ed25519 -aes256 -pass pass:x", "neither ECDSA nor RSA; if it used to open, use a backup")]
    [InlineData(Ec + Pkcs12 + "-keypbe camellia-256-cbc -passout pass:x", "openssl pkcs12 -in")]
    [InlineData(Ec + Pkcs12 + "-nokeys -passout pass:x", "no private key")]
    [InlineData(Ec + Certified + "cat cert", "no private key")]
    public void The_right_passphrase_is_never_blamed(string command, string cause)
    {
        using var file = Made(command);
        Assert.Contains(cause, Open(file, "x"u8).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Blowfish_opens_where_the_process_has_loaded_old_ciphers_and_elsewhere_the_way_out_is_told()
    {
        using var file = Made(Ec + Pkcs8 + "-v2 bf-cbc -provider legacy -provider default -passout pass:x");
        if (Open(file, "x"u8).Is(out var key, out var refusal))
            key.Dispose();
        else
            Assert.Contains("openssl pkcs8 -topk8", refusal.Detail, StringComparison.Ordinal);
    }

    [Theory, InlineData("-passout pass:\uFEFFold"), InlineData("-v1 PBE-MD5-DES -provider legacy -provider default -passout pass:old")]
    public void Obsolete_ciphers_and_passphrases_that_were_taken_with_their_files_mark_still_open(string encryption)
    {
        using var file = Made(Ec + Pkcs8 + encryption);
        AssertOpens(file, "old"u8);
    }

    [Fact]
    public void A_passphrase_of_any_bytes_opens_what_it_encrypted()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        byte[] passphrase = [(byte)'g', 0, 0xFC, (byte)'n'];
        using var file = CredentialFile
            .Of(
                key.ExportEncryptedPkcs8PrivateKey(
                    passphrase,
                    new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1)
                ),
                "file"
            )
            .Value;
        Open(file, passphrase).Value.Dispose();
        Assert.Equal(RefusalCode.StoreSealed, Open(file, [(byte)'g', 0, 0xFD, (byte)'n']).Refusal?.Code);
    }

    [Theory, InlineData("nistP256"), InlineData("secp256k1")]
    public void A_key_whose_scalar_is_damaged_is_refused(string curve)
    {
        using var key = ECDsa.Create(ECCurve.CreateFromFriendlyName(curve));
        var der = key.ExportPkcs8PrivateKey();
        der[der.IndexOf(key.ExportParameters(includePrivateParameters: true).D) + 20] ^= 1;

        using var file = CredentialFile.Of(der, "file").Value;
        Assert.Contains("doesn't match its public key", Open(file, []).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Binary_values_are_told_apart_by_their_content()
    {
        using var file = Made(
            Ec
                + Certified
                + "openssl x509 -in cert -outform der; openssl req -new -key key -subj /CN=x -outform der; openssl pkey -in key -pubout -outform der"
        );
        Assert.Equal([CredentialKind.Certificate, CredentialKind.CertificateRequest, CredentialKind.PublicKey], file.Kinds);
    }

    [Theory]
    [
        InlineData(Ec + "openssl ec -in key -outform der"),
        InlineData(Ec + "openssl ec -in key -aes128 -passout pass:x"),
        InlineData(Ec + Pkcs8 + "-iter 1 -outform der -passout pass:x")
    ]
    [InlineData(Ec + Pkcs12 + "-iter 1 -passout pass:x")]
    public void Damage_anywhere_is_no_exception(string command)
    {
        var whole = Run(command);
        for (var at = 0; at < whole.Length; at++)
        {
            foreach (var damaged in (byte[][])[whole[..at], [.. whole[..at], (byte)(whole[at] ^ 0x21), .. whole[(at + 1)..]]])
            {
                using var file = CredentialFile.Of(damaged, "file").Is(out var read, out _) ? read : null;
                if (file is not null && Open(file, "x"u8).Is(out var key, out _))
                    key.Dispose();
            }
        }
    }

    [Fact]
    public void Text_is_the_same_however_it_was_saved()
    {
        const string Text = "{ \"a\": \"é\" }\r\n";
        foreach (
            var encoding in (Encoding[])
                [
                    new UTF8Encoding(true),
                    new UTF8Encoding(false),
                    new UnicodeEncoding(false, true),
                    new UnicodeEncoding(false, false),
                    new UnicodeEncoding(true, true),
                    new UnicodeEncoding(true, false),
                ]
        )
        {
            byte[] file = [.. encoding.GetPreamble(), .. encoding.GetBytes(Text)];
            Assert.Equal(Text, SavedText.Read(file));
            Assert.Equal(Encoding.UTF8.GetBytes(Text), SavedText.ToUtf8(file));
        }

        Assert.Empty(SavedText.ToUtf8([]));
        Assert.Equal([0xFF], SavedText.ToUtf8([0xFF]));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static Outcome<AsymmetricAlgorithm> Open(CredentialFile file, ReadOnlySpan<byte> passphrase)
    {
        file.UsePassphrase(passphrase);
        return file.OpenKey();
    }

    private void AssertOpens(CredentialFile file, ReadOnlySpan<byte> passphrase)
    {
        using var key = Open(file, passphrase).Value;
        Assert.Equal(Run("openssl pkey -in key -pubout -outform der"), key.ExportSubjectPublicKeyInfo());
    }

    private CredentialFile Made(string command) => CredentialFile.Of(Run(command), "file").Value;

    private byte[] Run(string command)
    {
        using var process = Process.Start(
            new ProcessStartInfo("bash", ["-ec", $"({command}) > made"]) { RedirectStandardError = true, WorkingDirectory = _folder }
        )!;
        var said = process.StandardError.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, said);
        return File.ReadAllBytes(Path.Combine(_folder, "made"));
    }
}
