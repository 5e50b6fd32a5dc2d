using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>The certificates of all administrators of a key's policy: whom a backup is for.</summary>
internal static class PolicyAdministrators
{
    public static Option<string[]> Option() =>
        Inputs.Required<string[]>("--admin FILE", "Certificate of an administrator of the key's policy; all of them, given once for each");

    public static BackupOrder Order(string[] files, KeyPolicy policy)
    {
        var given = files
            .Select(CertificateFile.Read)
            .DistinctBy(certificate => certificate.Identity.Uri)
            .ToDictionary(certificate => certificate.Identity.Uri, StringComparer.Ordinal);
        return new BackupOrder([
            .. policy.Admins.Select(admin =>
                given.TryGetValue(admin.Identity, out var certificate)
                    ? certificate.Der
                    : throw CommandEndedException.Usage(
                        $"the certificate of {admin.Identity} is missing",
                        "give --admin for every administrator of the key's policy"
                    )
            ),
        ]);
    }
}
