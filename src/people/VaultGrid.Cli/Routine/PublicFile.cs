using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Routine;

/// <summary>Replaces the files that the routine keeps current, while programs read them.</summary>
internal static class PublicFile
{
    private const UnixFileMode ReadByAll = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    /// <summary>Writes a file in one step, and follows a link. Everybody may read it, since its owner may be another than before.</summary>
    public static void Write(string path, string text)
    {
        var exists = File.Exists(path);
        var file = (exists ? File.ResolveLinkTarget(Path.GetFullPath(path), returnFinalTarget: true)?.FullName : null) ?? path;
        if (exists && File.ReadAllText(file) == text)
            return;
        DurableFile.Write(file, text);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(file, ReadByAll);
    }

    /// <summary>Writes a certificate with the CAs between it and the Root. Ends the command rather than overwrite a private key.</summary>
    public static void WriteCertificate(string path, RoleCertificate certificate, TrustedAuthorities trusted)
    {
        if (File.Exists(path))
        {
            using var file = InputFile.Credentials(path);
            if (!file.Kinds.Any() || file.Kinds.Any(kind => kind != CredentialKind.Certificate))
                throw CommandEndedException.Usage(
                    $"{path} holds something other than certificates, and is not replaced",
                    "keep the certificate and its key in separate files"
                );
        }

        Write(path, CertificateFile.ToPem(certificate, trusted));
    }
}
