using System.Net;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaIssueCommand()
    : LeafCommand(
        "issue",
        "Certify an admin, Trust operator, client or relay",
        "vaultgrid ca issue ca admin 1 --out admin-1.pem --key-out admin-1.key --key-passphrase-file admin-1.pass --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Argument<string> _role = Inputs
        .Argument("ROLE", "admin, operator, client or relay")
        .Among("admin", "operator", "client", "relay");
    private readonly Argument<string> _name = Inputs.Argument("NAME", "Number of an admin or Trust operator, name of a client or relay");
    private readonly Option<string?> _publicKey = Inputs.Optional(
        "--public-key FILE",
        "Certify this public key instead of making a key here: a file, or the PKCS#11 URI of a key on a token"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the certificate goes (PEM, with the CAs above)");
    private readonly Option<string?> _keyOut = Inputs.Optional("--key-out FILE", "Where the new private key goes (PEM, encrypted)");
    private readonly Option<string?> _keyPassphrase = Inputs.Optional(
        "--key-passphrase-file FILE",
        "File with the new key's passphrase (else asked for)"
    );
    private readonly Option<string> _kind = CaDirectory.KeyKind();
    private readonly Option<bool> _fast = CaDirectory.UnsafeFast();
    private readonly Option<string[]> _dns = Inputs.Repeated("--dns", "DNS name of a relay; may be given again");
    private readonly Option<string[]> _address = Inputs.Repeated("--address", "IP address of a relay; may be given again");
    private readonly Option<string[]> _claims = ClaimOption.Option();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var identity = CertificateIdentity
            .Parse($"{CertificateIdentity.Scheme}{run.Get(_role)}/{run.Get(_name)}")
            .OrEnd($"{run.Get(_role)} {run.Get(_name)}");
        var names = new ServerNames([.. run.Get(_dns)], [.. run.Get(_address).Select(ParseAddress)]);
        var claims = ClaimOption.Read(run.Get(_claims));
        var certificatePath = OutputFiles.Check(run.Get(_out));
        using var authorities = CaDirectory.Open(run, _directory);

        string? keyPath = null;
        using var key = run.Get(_publicKey) is null ? SigningKey.Generate(CaDirectory.ParseKind(run.Get(_kind))) : null;
        using var keyPassphrase = key is null ? null : PassphraseSource.ReadNew(run.Get(_keyPassphrase), $"the new key of {identity}");
        if (key is not null)
            keyPath = OutputFiles.Check(run.Need(_keyOut, "it says where the new private key goes (or give --public-key)"));
        using var passphrase = CaDirectory.Passphrase(run);
        var issued = authorities
            .Issue(identity, key?.Public ?? CertificateFile.ReadPublicKey(run, run.Get(_publicKey)!), names, passphrase, claims)
            .OrEnd();

        var files = new OutputFiles().Add(certificatePath, issued.FullChainPem);
        if (key is not null)
            files.Add(
                keyPath!,
                SigningKeyFile.ToPem(key, keyPassphrase!, run.Get(_fast) ? KeyProtection.UnsafeFast : KeyProtection.Standard)
            );
        files.Write();
        if (!authorities.QualifiesUris)
            run.Screen.Progress(
                "note: its URI has the form that version 0.1.0 reads; once all programs of the grid are newer, run 'vaultgrid ca upgrade'"
            );
        return Task.FromResult(Issued.Report(issued.Certificate, certificatePath, keyPath));
    }

    private static IPAddress ParseAddress(string text) =>
        IPAddress.TryParse(text, out var address) ? address : throw CommandEndedException.Usage($"'{text}' is not an IP address");
}
