using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvals;

/// <summary>The options that say which administrator decides, and how they sign.</summary>
internal sealed class AdminKeyOptions : OptionGroup
{
    public Option<string?> Certificate { get; } = Inputs.Optional("--admin-cert FILE", "Your administrator's certificate");

    public Option<string?> Key { get; } = Inputs.Optional("--admin-key FILE", "That certificate's private key: a file or a PKCS#11 URI");

    public Option<string?> Passphrase { get; } =
        Inputs.Optional("--admin-passphrase-file FILE", "File with that key's passphrase (else asked for)");

    public Option<string?> Signature { get; } = Inputs.Optional("--signature FILE", "A signature made with openssl, instead of a key");

    public Option<string?> Signer { get; } = Inputs.Optional("--cert FILE", "The certificate of who made --signature");

    /// <summary>Reads a signature that was made elsewhere, and verifies it.</summary>
    /// <param name="run">The command.</param>
    /// <param name="statement">What it must be over.</param>
    /// <param name="what">That statement in words.</param>
    public (RoleCertificate Certificate, byte[] Signature) TakeIn(Invocation run, byte[] statement, string what)
    {
        var certificate = CertificateFile.Read(run.Need(Signer, "it says who made the signature"));
        if (certificate.Role != CertificateRole.Admin)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.CertificateRole, $"{certificate.Identity} is no administrator"));
        var signature = InputFile.Bytes(run.Get(Signature)!, Approval.SignatureLimit);
        return certificate.Key.VerifiesStatement(statement, signature)
            ? (certificate, signature)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.ApprovalInvalid, $"the signature is not one of {certificate.Identity} over {what}")
            );
    }
}
