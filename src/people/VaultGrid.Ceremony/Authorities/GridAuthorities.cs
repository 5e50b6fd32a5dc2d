using VaultGrid.Crypto;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <summary>
/// The CAs of a grid in one directory (0700), opened by one ceremony at a time. A private key is decrypted for the one operation that signs
/// with it. Serial and list numbers are on disk before what carries them leaves; a crash at any point loses at most an unused number.
/// </summary>
public sealed partial class GridAuthorities : IDisposable
{
    private readonly string _path;
    private readonly AuthorityOptions _options;
    private readonly TimeProvider _time;
    private readonly FileStream _lock;

    // By the name of each identity's first folder: the CA and its successors, oldest first.
    private readonly SortedDictionary<string, List<AuthorityFolder>> _generations = new(StringComparer.Ordinal);

    private GridAuthorities(string path, AuthorityOptions options, TimeProvider time, FileStream held) =>
        (_path, _options, _time, _lock) = (path, options, time, held);

    /// <summary>The trust anchor that enclaves pin; the newest, where it was rotated.</summary>
    public RoleCertificate Root => Folder(CertificateIdentity.Authority(CertificateRole.Root))!.Certificate;

    /// <summary>Every CA's certificate; of one that was rotated, its newest successor's.</summary>
    public IReadOnlyList<RoleCertificate> Authorities => [.. _generations.Values.Select(all => all[^1].Certificate).OrderBy(ca => ca.Role)];

    /// <summary>What all CAs gave out, oldest first per CA.</summary>
    public IReadOnlyList<IssueRecord> Issued =>
        [
            .. Folders.SelectMany(folder =>
                folder.Ledger.Issued.Select(entry => new IssueRecord(
                    folder.Certificate.Identity,
                    entry.Serial,
                    entry.Identity,
                    entry.NotAfter,
                    folder.Ledger.Revoked.FirstOrDefault(revoked => revoked.Serial == entry.Serial)?.Since
                )
                {
                    KeyFingerprint = entry.KeyFingerprint,
                    IssuerEndedSince = EndedSince(folder),
                })
            ),
        ];

    private IEnumerable<AuthorityFolder> Folders => _generations.Values.SelectMany(all => all);

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(_time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>
    /// Makes the CAs of a new grid, each with its empty list number 1. All or nothing: the directory appears when it is complete.
    /// <c>state.conflict</c>: it exists already.
    /// </summary>
    public static Outcome<GridAuthorities> Create(
        string directory,
        IReadOnlyCollection<ClusterId> clusters,
        AuthorityOptions options,
        SecretBytes passphrase,
        TimeProvider time
    )
    {
        ArgumentNullException.ThrowIfNull(clusters);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(passphrase);
        ArgumentNullException.ThrowIfNull(time);
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory));
        if (Path.Exists(path))
            return new Refusal(RefusalCode.StateConflict, $"{directory} exists already");

        var partial = path + ".partial";
        if (Directory.Exists(partial))
            Directory.Delete(partial, recursive: true);
        DurableFile.CreateDirectory(partial);
        try
        {
            var first = options with
            {
                ListLifetime = options.ListLifetime ?? AuthorityOptions.FirstListLifetime,
                RootListLifetime = options.RootListLifetime ?? AuthorityOptions.FirstRootListLifetime,
            };
            using (var draft = new GridAuthorities(partial, first, time, Lock(partial)))
            {
                if (draft.CreateAll(clusters, passphrase) is { } refusal)
                    return refusal;
            }

            Directory.Move(partial, path);
        }
        finally
        {
            if (Directory.Exists(partial))
                Directory.Delete(partial, recursive: true);
        }

        DurableFile.SyncDirectory(Path.GetDirectoryName(path)!);
        return Open(path, options, time);
    }

    /// <summary>
    /// Opens a directory of CAs. <c>resource.unknown</c>: there is none; <c>state.conflict</c>: another ceremony has it open;
    /// <c>store.tampered</c>: a file is missing, damaged or not the one that belongs there.
    /// </summary>
    public static Outcome<GridAuthorities> Open(string directory, AuthorityOptions options, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(time);
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory));
        if (!Directory.Exists(path))
            return new Refusal(RefusalCode.ResourceUnknown, $"there is no directory {directory}");

        FileStream held;
        try
        {
            held = Lock(path);
        }
        catch (IOException)
        {
            return new Refusal(RefusalCode.StateConflict, $"another ceremony has {directory} open");
        }

        var grid = new GridAuthorities(path, options, time, held);
        var refusal = grid.Load();
        if (refusal is null)
            return grid;

        grid.Dispose();
        return refusal;
    }

    /// <summary>All CA certificates and their newest lists: the file <c>authorities.pem</c> that goes to everybody.</summary>
    /// <remarks>
    /// A CA that was replaced stays in it, since records of its time are verified under it. Its list is void and left out.
    /// </remarks>
    public AuthorityBundle Bundle() => BundleOf(Folders);

    /// <summary>The bundle as everyone else will read it: pinned roots, all signatures and rules checked.</summary>
    public Outcome<TrustedAuthorities> Trusted() => TrustedAuthorities.Of(Bundle(), Now);

    /// <summary>The certificate and the CAs above it, without the root, in PEM.</summary>
    public string FullChainPem(RoleCertificate certificate)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        var pem = AuthorityFolder.Pem(certificate);
        for (
            var above = IssuerOf(certificate);
            above is not null && above.Certificate.Role != CertificateRole.Root;
            above = IssuerOf(above.Certificate)
        )
            pem += AuthorityFolder.Pem(above.Certificate);
        return pem;
    }

    /// <inheritdoc/>
    public void Dispose() => _lock.Dispose();

    private static FileStream Lock(string path) => DurableFile.Lock(Path.Combine(path, "lock"));

    private Refusal? Load()
    {
        foreach (var path in Directory.GetDirectories(_path))
        {
            // A CA's folder without certificate is what a crash left of one that never was.
            if (!File.Exists(Path.Combine(path, "certificate.pem")))
                continue;
            if (!AuthorityFolder.Open(path).Is(out var folder, out var refusal))
                return refusal;
            Add(folder);
        }

        if (Folder(CertificateIdentity.Authority(CertificateRole.Root)) is not { } root)
            return new(RefusalCode.StoreTampered, $"{_path} has no root CA");
        root.KeyElsewhere = _options.RootKeyFile;
        return Trusted().Refusal is { } broken
            ? new(RefusalCode.StoreTampered, $"the CAs in {_path} don't fit together: {broken.Detail}")
            : null;
    }

    private void Add(AuthorityFolder folder)
    {
        var identity = folder.Certificate.Identity;
        _generations[AuthorityFolder.NameOf(identity)] = [.. Generations(identity).Append(folder).OrderBy(each => each.Generation)];
    }

    private AuthorityBundle BundleOf(IEnumerable<AuthorityFolder> chosen)
    {
        var folders = chosen.OrderBy(folder => folder.Certificate.Role).ToList();
        return new(
            [.. folders.Select(folder => folder.Certificate.Der)],
            [.. folders.Where(WritesLists).Select(folder => folder.List).OfType<RevocationList>().Select(list => list.Der)]
        );
    }

    private List<AuthorityFolder> Generations(CertificateIdentity authority) =>
        authority.Role.IsAuthority() && _generations.TryGetValue(AuthorityFolder.NameOf(authority), out var all) ? all : [];

    /// <summary>The newest CA of an identity: the one that issues.</summary>
    private AuthorityFolder? Folder(CertificateIdentity authority) => Generations(authority).LastOrDefault();

    private AuthorityFolder? IssuerOf(CertificateIdentity identity) => Folder(IssuerIdentity(identity));

    private AuthorityFolder? IssuerOf(RoleCertificate certificate) =>
        Generations(IssuerIdentity(certificate.Identity)).FindLast(folder => certificate.IsIssuedBy(folder.Certificate));

    private bool WritesLists(AuthorityFolder folder) => folder == Folder(folder.Certificate.Identity) || EndedSince(folder) is null;

    // By the lists that were written, which is what everybody else goes by.
    private DateTimeOffset? EndedSince(AuthorityFolder folder)
    {
        var certificate = folder.Certificate;
        if (certificate.Role == CertificateRole.Root)
            return Generations(certificate.Identity).Where(root => root.Generation > folder.Generation).Min(Listed);
        return IssuerOf(certificate) is { } issuer ? EndedSince(issuer) ?? Listed(issuer) : null;

        DateTimeOffset? Listed(AuthorityFolder by) =>
            by.List is { } list && list.Revoked.TryGetValue(certificate.Serial, out var since) ? since : null;
    }

    private static CertificateIdentity IssuerIdentity(CertificateIdentity identity) =>
        identity.Role == CertificateRole.Device
            ? CertificateIdentity.ClusterAuthority(identity.Cluster!.Value)
            : CertificateIdentity.Authority(identity.Role.Issuer());
}
