using System.CommandLine;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvals;

/// <summary>The options that say which administrator decides, and how they sign.</summary>
internal sealed class AdminKeyOptions
{
    public Option<string?> Certificate { get; } =
        new("--admin-cert") { Description = "Your administrator's certificate", HelpName = "FILE" };

    public Option<string?> Key { get; } =
        new("--admin-key") { Description = "Its private key: a file or a PKCS#11 URI", HelpName = "FILE" };

    public Option<string?> Passphrase { get; } =
        new("--admin-passphrase-file") { Description = "File with that key's passphrase (else asked for)", HelpName = "FILE" };

    public Option<string?> Signature { get; } =
        new("--signature") { Description = "A signature made with openssl, instead of a key", HelpName = "FILE" };

    public Option<string?> Signer { get; } = new("--cert") { Description = "The certificate of who made --signature", HelpName = "FILE" };

    public IEnumerable<Option> All => [Certificate, Key, Passphrase, Signature, Signer];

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
