using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>
/// One CA on disk: its <see cref="AuthorityKeyFile"/>, <c>certificate.pem</c>, <c>list.pem</c>, <c>ledger</c>, perhaps <c>list-lifetime</c>
/// (seconds), <c>issued/{serial}.pem</c>, and <c>issued/{serial}.lapses</c> for a certificate that the routine is not to renew.
/// </summary>
internal sealed class AuthorityFolder
{
    private readonly string _path;

    private AuthorityFolder(string path, RoleCertificate certificate, int generation, Ledger ledger) =>
        (_path, Certificate, Generation, Ledger) = (path, certificate, generation, ledger);

    public RoleCertificate Certificate { get; }

    /// <summary>1 for the first CA of its identity, 2 for that one's successor.</summary>
    public int Generation { get; }

    public string FolderName => Path.GetFileName(_path);

    public bool HasKeyOnToken => AuthorityKeyFile.IsOnToken(_path);

    /// <summary>A key file that stands in for the folder's own.</summary>
    public string? KeyElsewhere { get; set; }

    public bool HasKey => KeyElsewhere is not null || AuthorityKeyFile.IsIn(_path);

    public Ledger Ledger { get; private set; }

    /// <summary>The newest list; null only where a crash kept the first from being written.</summary>
    public RevocationList? List { get; private set; }

    /// <summary>How long its lists last; null where nobody chose that.</summary>
    public TimeSpan? ListLifetime { get; private set; }

    /// <summary>The CA's subject as its certificate has it, whatever the options say today.</summary>
    public X500DistinguishedName Name
    {
        get
        {
            using var certificate = X509CertificateLoader.LoadCertificate(Certificate.Der.Span);
            return certificate.SubjectName;
        }
    }

    /// <summary><c>root</c>, <c>admin-ca</c>, … <c>cluster-1</c>; for successors <c>root.2</c>, <c>root.3</c>.</summary>
    public static string NameOf(CertificateIdentity authority, int generation = 1) =>
        (authority.Cluster is { } cluster ? $"cluster-{cluster}" : authority.Role.Name())
        + (generation > 1 ? string.Create(CultureInfo.InvariantCulture, $".{generation}") : "");

    /// <summary>Makes the folder of a new CA.</summary>
    public static AuthorityFolder Create(
        string parent,
        RoleCertificate certificate,
        int generation,
        SigningKey key,
        SecretBytes passphrase,
        KeyProtection protection
    )
    {
        var path = Path.Combine(parent, NameOf(certificate.Identity, generation));
        DurableFile.CreateDirectory(path);
        DurableFile.CreateDirectory(Path.Combine(path, "issued"));
        AuthorityKeyFile.Write(path, key, passphrase, protection);
        var folder = new AuthorityFolder(path, certificate, generation, Ledger.Empty);
        DurableFile.Write(folder.LedgerPath, Ledger.Empty.ToText());

        // Last, because a folder with a certificate is a CA.
        DurableFile.Write(folder.CertificatePath, Pem(certificate));
        DurableFile.SyncDirectory(parent);
        return folder;
    }

    public static Outcome<AuthorityFolder> Open(string path)
    {
        var name = Path.GetFileName(path);
        if (!ReadPem(Path.Combine(path, "certificate.pem")).Is(out var bundle, out var refusal))
            return refusal;
        if (bundle.Certificates.Length != 1 || !RoleCertificate.Parse(bundle.Certificates[0].Span).Is(out var certificate, out _))
            return new Refusal(RefusalCode.StoreTampered, $"certificate.pem of {name} holds no certificate of VaultGrid's");
        var generation = int.TryParse(Path.GetExtension(name).TrimStart('.'), CultureInfo.InvariantCulture, out var number) ? number : 1;
        if (!certificate.Role.IsAuthority() || NameOf(certificate.Identity, generation) != name)
            return new Refusal(RefusalCode.StoreTampered, $"the folder {name} holds the certificate of {certificate}");

        var ledgerPath = Path.Combine(path, "ledger");
        if (!File.Exists(ledgerPath))
            return new Refusal(RefusalCode.StoreTampered, $"the folder {name} has no ledger");
        if (!Ledger.Parse(File.ReadAllText(ledgerPath)).Is(out var ledger, out refusal))
            return refusal with { Detail = $"{name}: {refusal.Detail}" };

        var folder = new AuthorityFolder(path, certificate, generation, ledger);
        return (folder.ReadList() ?? folder.ReadListLifetime()) is { } damaged ? damaged : folder;
    }

    public Outcome<SigningKey> OpenKey(SecretBytes passphrase, AskForPin? askForPin = null)
    {
        var opened = KeyElsewhere is null
            ? AuthorityKeyFile.Open(_path, passphrase, askForPin)
            : SigningKeyFile.Read(KeyElsewhere, passphrase);
        if (!opened.Is(out var key, out var refusal))
            return refusal;
        if (key.Public.Equals(Certificate.Key))
            return key;

        key.Dispose();
        return new Refusal(
            RefusalCode.CertificateKey,
            $"{key.Token?.ToString() ?? KeyElsewhere ?? "key.pem"} is not the key of {Certificate}"
        );
    }

    /// <summary>On disk before this returns: whatever the entry names may leave after.</summary>
    public void Record(LedgerEntry entry) => Record(Ledger.With(entry));

    public void Record(Ledger next)
    {
        DurableFile.Write(LedgerPath, next.ToText());
        Ledger = next;
    }

    public void Keep(RoleCertificate issued) => DurableFile.Write(IssuedPath(issued.Serial), Pem(issued));

    /// <summary>The copy of a certificate; null where a crash came between its ledger entry and its issue.</summary>
    public RoleCertificate? Kept(CertificateSerial serial) =>
        File.Exists(IssuedPath(serial))
        && RoleCertificate.ParsePem(File.ReadAllText(IssuedPath(serial))).Is(out var issued, out _)
        && issued.Serial == serial
        && issued.IsIssuedBy(Certificate)
            ? issued
            : null;

    // Not in the ledger, which earlier versions would refuse with an entry that they don't know.
    public void LetLapse(CertificateSerial serial) => DurableFile.Write(LapsePath(serial), "");

    public bool Lapses(CertificateSerial serial) => File.Exists(LapsePath(serial));

    public void KeepListLifetime(TimeSpan lifetime)
    {
        DurableFile.Write(ListLifetimePath, string.Create(CultureInfo.InvariantCulture, $"{(long)lifetime.TotalSeconds}\n"));
        ListLifetime = lifetime;
    }

    public void Publish(RevocationList list)
    {
        DurableFile.Write(ListPath, PemEncoding.WriteString("X509 CRL", list.Der.Span) + "\n");
        List = list;
    }

    public static string Pem(RoleCertificate certificate) => PemEncoding.WriteString("CERTIFICATE", certificate.Der.Span) + "\n";

    private string LedgerPath => Path.Combine(_path, "ledger");

    private string CertificatePath => Path.Combine(_path, "certificate.pem");

    private string ListPath => Path.Combine(_path, "list.pem");

    private string ListLifetimePath => Path.Combine(_path, "list-lifetime");

    private string IssuedPath(CertificateSerial serial) => Path.Combine(_path, "issued", $"{serial}.pem");

    private string LapsePath(CertificateSerial serial) => Path.ChangeExtension(IssuedPath(serial), "lapses");

    private Refusal? ReadListLifetime()
    {
        if (!File.Exists(ListLifetimePath))
            return null;
        if (!int.TryParse(File.ReadAllText(ListLifetimePath), CultureInfo.InvariantCulture, out var seconds) || seconds <= 0)
            return new(RefusalCode.StoreTampered, $"{ListLifetimePath} holds no number of seconds");
        ListLifetime = TimeSpan.FromSeconds(seconds);
        return null;
    }

    private Refusal? ReadList()
    {
        if (!File.Exists(ListPath))
            return null;
        if (!ReadPem(ListPath).Is(out var bundle, out var refusal))
            return refusal;
        if (
            bundle.Lists.Length != 1
            || !RevocationList.Parse(bundle.Lists[0].Span).Is(out var list, out _)
            || list.Number > Ledger.LastNumber
            || !list.IsIssuedBy(Certificate)
        )
            return new(
                RefusalCode.StoreTampered,
                $"list.pem of {Certificate} is no list of its ledger: restore the directory from its backup"
            );

        List = list;
        return null;
    }

    private static Outcome<AuthorityBundle> ReadPem(string path) =>
        File.Exists(path)
            ? AuthorityBundle.ParsePem(File.ReadAllText(path))
            : new Refusal(
                RefusalCode.StoreTampered,
                $"there is no {Path.GetFileName(path)} in {Path.GetFileName(Path.GetDirectoryName(path))}"
            );
}
