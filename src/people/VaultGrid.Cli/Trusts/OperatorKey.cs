using VaultGrid.Ceremony.Trusts;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Trusts;

/// <summary>
/// Where an operator's signature comes from: a key file, a signature made elsewhere (OpenSSL, a PIV token), or the operator's own Domain,
/// whose key no operator ever sees. The operator's certificate is named in each case.
/// </summary>
internal sealed class OperatorKey : OptionGroup
{
    private readonly Option<string> _certificate = Inputs.Required("--operator-cert FILE", "Your Trust operator's certificate");
    private readonly Option<string?> _key = Inputs.Optional(
        "--operator-key FILE",
        "That certificate's private key: a file or a PKCS#11 URI"
    );
    private readonly Option<string?> _passphrase = Inputs.Optional(
        "--operator-passphrase-file FILE",
        "File with that key's passphrase (else asked for)"
    );
    private readonly Option<string?> _signature = Inputs.Optional(
        "--signature FILE",
        "A signature made with openssl or a token, instead of a key"
    );
    private readonly Option<string?> _domain = Inputs.Optional(
        "--domain ID|FILE",
        "Your own Domain, which holds the key: the Domain's id or file"
    );

    /// <summary>Ends the command where not exactly one source is named.</summary>
    public void Check(Invocation run)
    {
        var given = new[] { run.Get(_key), run.Get(_signature), run.Get(_domain) }.Count(source => source is not null);
        if (given != 1)
            throw CommandEndedException.Usage("give one of --operator-key, --signature and --domain");
    }

    public OwnKey Open(Invocation run) => new(run, run.Get(_certificate), run.Get(_key) ?? run.Get(_certificate), run.Get(_passphrase));

    public async Task<OperatorSignature> SignAsync(Invocation run, OwnKey own, TrustBody trust)
    {
        var certificate = own.Certificate;
        if (run.Get(_signature) is { } file)
            return TrustSigner.TakeIn(trust, certificate, InputFile.Bytes(file, Approval.SignatureLimit)).OrEnd(file);
        if (run.Get(_domain) is { } domain)
        {
            var signature = await DomainInput.SignAsync(run, domain, OperatorSignature.Statement(trust.Hash));
            return TrustSigner.TakeIn(trust, certificate, signature).OrEnd($"the signature of Domain {domain}");
        }

        using var key = own.ForSigning();
        return TrustSigner.Sign(trust, certificate, key).OrEnd();
    }
}
