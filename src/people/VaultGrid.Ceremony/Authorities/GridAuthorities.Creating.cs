using System.Security.Cryptography.X509Certificates;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>New CAs.</content>
public sealed partial class GridAuthorities
{
    private static readonly CertificateRole[] StandingAuthorities =
    [
        CertificateRole.AdminCa,
        CertificateRole.OperatorCa,
        CertificateRole.RelayCa,
        CertificateRole.DeviceCa,
    ];

    /// <summary>Adds the CA of one more cluster, with its empty list. <c>state.conflict</c>: the cluster has one.</summary>
    public Outcome<RoleCertificate> AddCluster(ClusterId cluster, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(passphrase);
        var identity = CertificateIdentity.ClusterAuthority(cluster);
        if (Folder(identity) is not null)
            return new Refusal(RefusalCode.StateConflict, $"cluster {cluster} has its CA already");

        return CreateUnder(identity, passphrase);
    }

    private Refusal? CreateAll(IEnumerable<ClusterId> clusters, SecretBytes passphrase)
    {
        if (_options.QualifiesUris)
            QualifyUris();
        var root = CreateRoot(passphrase);
        if (root is not null)
            return root;

        var identities = StandingAuthorities
            .Select(CertificateIdentity.Authority)
            .Concat(clusters.Distinct().Select(CertificateIdentity.ClusterAuthority));
        return identities.Select(identity => CreateUnder(identity, passphrase).Refusal).FirstOrDefault(refusal => refusal is not null);
    }

    private Refusal? CreateRoot(SecretBytes passphrase)
    {
        var identity = CertificateIdentity.Authority(CertificateRole.Root);
        if (!NewKey(identity, passphrase).Is(out var made, out var refusal))
            return refusal;
        using var key = made;
        var name = SubjectOf(identity);
        var since = Now - RoleCertificate.ClockDifference;
        var der = new CertificateIssuer(name, key).Issue(
            identity,
            key.Public,
            name,
            ServerNames.None,
            QualifiesUris,
            CertificateIssuer.DrawSerial(),
            since,
            since + _options.RootValidity
        );
        if (!RoleCertificate.Parse(der).Is(out var certificate, out refusal))
            return refusal;

        return Establish(certificate, key, passphrase).Refusal;
    }

    private Outcome<RoleCertificate> CreateUnder(CertificateIdentity identity, SecretBytes passphrase)
    {
        if (!NewKey(identity, passphrase).Is(out var made, out var refusal))
            return refusal;
        using var key = made;
        if (!Certify(identity, key.Public, ServerNames.None, _options.AuthorityValidity, passphrase).Is(out var certificate, out refusal))
            return refusal;

        return Establish(certificate, key, passphrase);
    }

    // The key of a new CA: the one on a token that the options name for it, else a fresh one for a file.
    private Outcome<SigningKey> NewKey(CertificateIdentity identity, SecretBytes passphrase)
    {
        if (!_options.TokenKeys.TryGetValue(identity, out var uri))
            return passphrase.Length > 0
                ? SigningKey.Generate(KeyKindOf(identity))
                : new Refusal(RefusalCode.InputMalformed, $"{identity} needs a key on a token, or a passphrase for its key file");
        if (!SigningKey.OnToken(uri, _options.AskForPin).Is(out var key, out var refusal))
            return refusal;
        if (
            !Folders.Any(ca => ca.Certificate.Key.Equals(key.Public))
            && !Issued.Any(issued => issued.KeyFingerprint == key.Public.Fingerprint)
        )
            return key;

        key.Dispose();
        return new Refusal(RefusalCode.CertificateKey, $"{uri} is certified already: {identity} needs a key of its own");
    }

    // A successor has its predecessor's name and kind of key.
    private X500DistinguishedName SubjectOf(CertificateIdentity identity) =>
        Folder(identity)?.Name ?? CertificateIssuer.NameOf(identity, _options.Organization);

    private SigningKeyKind KeyKindOf(CertificateIdentity identity) =>
        Folder(identity)?.Certificate.Key switch
        {
            null => _options.KeyKind,
            { IsRsa: true } => SigningKeyKind.Rsa3072,
            _ => SigningKeyKind.P256,
        };

    private Outcome<RoleCertificate> Establish(RoleCertificate certificate, SigningKey key, SecretBytes passphrase)
    {
        var predecessor = Folder(certificate.Identity);
        var folder = AuthorityFolder.Create(_path, certificate, (predecessor?.Generation ?? 0) + 1, key, passphrase, _options.Protection);
        Add(folder);

        // A cluster that is added later goes by the schedule of the others.
        var model = predecessor ?? (certificate.Role == CertificateRole.ClusterCa ? IssuerOf(certificate.Identity) : null);
        if (model?.ListLifetime is { } lifetime)
            folder.KeepListLifetime(lifetime);

        // Requests name lists by number, so a successor goes on where its predecessor is.
        return WriteList(folder, key, Math.Max(1, predecessor?.Ledger.LastNumber ?? 0)).Then<RoleCertificate>(_ => certificate);
    }
}
