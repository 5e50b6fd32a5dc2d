using VaultGrid.Cli.Ca;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Domains;

/// <summary>The users that a Domain lists: <c>--user FILE=encrypt,decrypt</c>, given once for each.</summary>
internal static class UserOption
{
    public static Option<string[]> Option() =>
        Inputs.Repeated(
            "--user FILE[=OPERATIONS]",
            "Certificate of a client or Trust operator that may use the Domain, with =encrypt,decrypt,sign,rotate for those alone; "
                + "give once for each user; claims then count for nothing"
        );

    /// <summary>The list; null if no user is given.</summary>
    public static DomainUsers? Read(string[] given) => given.Length == 0 ? null : DomainUsers.Of(given.Select(ReadOne)).OrEnd("--user");

    private static DomainUser ReadOne(string given)
    {
        var end = given.LastIndexOf('=');
        var (file, operations) = end < 0 || File.Exists(given) ? (given, DomainOperations.All) : (given[..end], Operations(given, end));
        var certificate = CertificateFile.Read(file);
        if (certificate.Role is not (CertificateRole.Client or CertificateRole.Operator))
            throw CommandEndedException.Usage($"'{file}' in --user is of {certificate.Identity}: expected a client or a Trust operator");
        return new DomainUser(certificate.Key.Hash, operations == DomainOperations.All ? DomainUsers.AllOperations : operations);
    }

    private static DomainOperations Operations(string given, int end) =>
        ClaimOption.ParseOperations(given[(end + 1)..])
        ?? throw CommandEndedException.Usage($"'{given}' in --user: expected encrypt, decrypt, sign, rotate or all after '='");
}
