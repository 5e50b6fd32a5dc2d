using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

/// <summary>Makes a key on its holder's machine, so that the CA only ever sees the public half.</summary>
internal sealed class KeygenCommand()
    : LeafCommand(
        "keygen",
        "Make your own key as an administrator, client or relay, for 'ca issue --public-key'",
        "vaultgrid keygen admin-4"
    )
{
    private readonly Argument<string> _name = Inputs.Argument("FILE", "Name of the two files, without .key and .pub");
    private readonly Option<string> _kind = CaDirectory.KeyKind();
    private readonly Option<bool> _fast = CaDirectory.UnsafeFast();

    /// <summary>Writes <c>NAME.key</c>, encrypted, and <c>NAME.pub</c>.</summary>
    public static CertificateKey Make(string name, SigningKeyKind kind, Func<string, SecretBytes> passphraseOf, bool isFast)
    {
        var (secret, shown) = (OutputFiles.Check($"{name}.key"), OutputFiles.Check($"{name}.pub"));
        using var passphrase = passphraseOf(secret);
        using var key = SigningKey.Generate(kind);
        new OutputFiles()
            .Add(secret, SigningKeyFile.ToPem(key, passphrase, isFast ? KeyProtection.UnsafeFast : KeyProtection.Standard))
            .Add(shown, CertificateFile.PublicKeyToPem(key.Public))
            .Write();
        return key.Public;
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var name = run.Get(_name);
        var passphraseFile = PassphraseSource.FileOf(run, "the new key's passphrase");
        var key = Make(name, CaDirectory.ParseKind(run.Get(_kind)), file => PassphraseSource.ReadNew(passphraseFile, file), run.Get(_fast));
        var json = new JsonObject
        {
            ["keyFile"] = $"{name}.key",
            ["file"] = $"{name}.pub",
            ["key"] = key.Hash.ToString(),
        };
        return Task.FromResult(
            new Report(json)
                .Field("private key", $"{name}.key (encrypted)")
                .Field("public key", $"{name}.pub")
                .Field("public key, SHA-256", key.Hash)
                .Line("send only the public key to the CA's officer, and compare the hash with the one that 'ca issue' shows")
        );
    }
}
