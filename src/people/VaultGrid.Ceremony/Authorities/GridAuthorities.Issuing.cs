using VaultGrid.Crypto;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>Certificates for admins, operators, relays, clients and devices.</content>
public sealed partial class GridAuthorities
{
    /// <summary>
    /// True where the URIs of new certificates have the host that RFC 5280 asks for. Version 0.1.0 can't read those, and a CA can't know
    /// what runs in its grid: CAs of that version wait for <see cref="QualifyUris"/>.
    /// </summary>
    public bool QualifiesUris => File.Exists(QualifiedMark);

    private string QualifiedMark => Path.Combine(_path, "qualified-uris");

    /// <summary>Has all certificates from now on conform. Identities, and what was issued, stay as they are.</summary>
    public void QualifyUris() => DurableFile.Write(QualifiedMark, "");

    /// <summary>
    /// Certifies an admin's, operator's, relay's or client's public key. <c>certificate.role</c>: the identity is a CA's or a device's, or
    /// server names are given to another than a relay, or claims to another than a client; <c>certificate.key</c>: the key has a
    /// certificate under another identity.
    /// </summary>
    /// <param name="identity">Whom the certificate speaks for.</param>
    /// <param name="key">The holder's public key: the CA never sees the private one.</param>
    /// <param name="names">A relay's DNS names and addresses, else <see cref="ServerNames.None"/>.</param>
    /// <param name="passphrase">Of the issuing CA's key file.</param>
    /// <param name="claims">The Domains that a client may use; null for none.</param>
    public Outcome<IssuedCertificate> Issue(
        CertificateIdentity identity,
        CertificateKey key,
        ServerNames names,
        SecretBytes passphrase,
        ClientClaims? claims = null
    )
    {
        ArgumentNullException.ThrowIfNull(identity);
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(names);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (identity.Role.IsAuthority() || identity.Role == CertificateRole.Device)
            return new Refusal(
                RefusalCode.CertificateRole,
                $"{identity} is certified in its own way: CAs when they are made, nodes from their request"
            );
        if (claims is not null && identity.Role != CertificateRole.Client)
            return new Refusal(RefusalCode.CertificateRole, $"claims to Domains are for clients, not for {identity}");

        return IssueLeaf(identity, key, names, passphrase, claims);
    }

    /// <summary>
    /// Certifies a node's D key. The ceremony's operator says which node and which provisioning pins are meant, from the approved document
    /// and not from the request: otherwise a hostile silo could have an enclave certified that obeys other admins. <c>node.foreign</c>: the
    /// request is another node's; <c>state.conflict</c>: its enclave holds other pins.
    /// </summary>
    /// <param name="request">The enclave's request.</param>
    /// <param name="node">The node that is meant to be certified.</param>
    /// <param name="pinsHash">The hash of the administrators' policy that it must have been provisioned with, 32 bytes.</param>
    /// <param name="passphrase">Of the Cluster CA's key file.</param>
    public Outcome<IssuedCertificate> CertifyDevice(DeviceRequest request, NodeId node, ReadOnlySpan<byte> pinsHash, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (request.Node != node)
            return new Refusal(RefusalCode.NodeForeign, $"the request is of node {request.Node}, not {node}");
        if (!Trusted().Is(out var trusted, out var refusal))
            return refusal;
        if (pinsHash.Length != Hash256.Length || new Hash256(request.PinsHash.Span) != DeviceRequest.PinsHashOf(new(pinsHash), trusted))
            return new Refusal(
                RefusalCode.StateConflict,
                $"the enclave of node {node} was provisioned with other pins than these: don't certify it"
                    + (trusted.Roots.Length > 1 ? $"; it needs all {trusted.Roots.Length} Roots of the bundle" : "")
            );

        return IssueLeaf(CertificateIdentity.Device(node), request.Key, ServerNames.None, passphrase);
    }

    /// <summary>
    /// Issues a certificate again, also after it has expired: the same identity, key, server names and claims, so policies and rights stay
    /// as they are. <c>certificate.role</c>: it is a CA's; <c>certificate.untrusted</c>: no CA here issued it; <c>certificate.revoked</c>:
    /// it was revoked, or another of its key was for a reason other than being superseded.
    /// </summary>
    public Outcome<IssuedCertificate> Renew(RoleCertificate certificate, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (certificate.Role.IsAuthority())
            return new Refusal(
                RefusalCode.CertificateRole,
                $"{certificate.Identity} is a CA: only certificates of people, relays and nodes are renewed"
            );

        Recall(certificate);
        if (!WasIssuedHere(certificate))
            return new Refusal(RefusalCode.CertificateUntrusted, $"no CA here issued {certificate}");
        if (RevocationOf(certificate) is { } revoked)
            return new Refusal(
                RefusalCode.CertificateRevoked,
                $"certificate {revoked.Serial} of {certificate.Identity}, with this key, is revoked since {revoked.Since:u}"
            );
        return IssueLeaf(
            certificate.Identity,
            certificate.Key,
            ServerNames.Of(certificate),
            passphrase,
            certificate.Claims.All.Any() ? certificate.Claims : null
        );
    }

    // The signature of a CA that was replaced proves nothing, since its key may be the reason. Nor does a serial number, which is public.
    private bool WasIssuedHere(RoleCertificate certificate) =>
        IssuerOf(certificate) is { } folder
        && folder.Ledger.HasIssued(certificate.Serial)
        && (folder == IssuerOf(certificate.Identity) || certificate.Equals(folder.Kept(certificate.Serial)));

    private LedgerEntry.Revoked? RevocationOf(RoleCertificate certificate) =>
        (
            from folder in Generations(IssuerIdentity(certificate.Identity))
            let ofKey = folder.Ledger.SerialsOf(certificate.Key.Fingerprint)
            from entry in folder.Ledger.Revoked
            where entry.Serial == certificate.Serial || (ofKey.Contains(entry.Serial) && entry.Reason != RevocationReason.Superseded)
            select entry
        ).FirstOrDefault();

    private Outcome<IssuedCertificate> IssueLeaf(
        CertificateIdentity identity,
        CertificateKey key,
        ServerNames names,
        SecretBytes passphrase,
        ClientClaims? claims = null
    )
    {
        if (names.Dns.Length + names.Addresses.Length > 0 != (identity.Role == CertificateRole.Relay))
            return new Refusal(RefusalCode.CertificateRole, "a relay's certificate has at least one server name, no other has any");

        var holders = Folders.SelectMany(folder => folder.Ledger.Issued).Where(entry => entry.KeyFingerprint == key.Fingerprint);
        if (holders.FirstOrDefault(entry => entry.Identity != identity) is { } holder)
            return new Refusal(
                RefusalCode.CertificateKey,
                $"this key was certified for {holder.Identity}: make {identity} a key of its own"
            );

        return Certify(identity, key, names, _options.LeafValidity, passphrase, claims)
            .Then<IssuedCertificate>(certificate => new IssuedCertificate(certificate, FullChainPem(certificate)));
    }

    // A certificate counts at once also where a clock is some minutes behind this one.
    private DateTimeOffset Since(RoleCertificate issuer) =>
        Now - RoleCertificate.ClockDifference > issuer.NotBefore ? Now - RoleCertificate.ClockDifference : issuer.NotBefore;

    private Outcome<RoleCertificate> Certify(
        CertificateIdentity identity,
        CertificateKey key,
        ServerNames names,
        TimeSpan validity,
        SecretBytes passphrase,
        ClientClaims? claims = null
    )
    {
        if (IssuerOf(identity) is not { } folder)
            return new Refusal(RefusalCode.ClusterUnknown, $"there is no CA here that issues {identity}");
        var issuer = folder.Certificate;
        if (!Trusted().Is(out var trusted, out var refusal))
            return refusal;
        if (ChainVerifier.Verify(issuer, issuer.Role, trusted, Now, OverdueLists.Tolerated).Refusal is { } unfit)
            return unfit;
        if (!folder.OpenKey(passphrase, _options.AskForPin).Is(out var signer, out refusal))
            return refusal;

        using (signer)
        {
            var notAfter = Now + validity < issuer.NotAfter ? Now + validity : issuer.NotAfter;
            var serial = CertificateIssuer.DrawSerial();
            folder.Record(new LedgerEntry.Issued(serial, notAfter, key.Fingerprint, identity));

            var subject = SubjectOf(identity);
            var der = new CertificateIssuer(folder.Name, signer).Issue(
                identity,
                key,
                subject,
                names,
                QualifiesUris,
                serial,
                Since(issuer),
                notAfter,
                claims
            );

            // What leaves is read back as everyone else will read it.
            if (!RoleCertificate.Parse(der).Is(out var certificate, out refusal))
                return refusal;
            if (!certificate.IsIssuedBy(issuer))
                return new Refusal(
                    RefusalCode.CertificateUntrusted,
                    $"the new certificate of {identity} has no certificate path to {issuer}"
                );
            folder.Keep(certificate);
            return certificate;
        }
    }
}
