using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>Revocations and lists.</content>
public sealed partial class GridAuthorities
{
    /// <summary>
    /// Revokes one certificate, given by its issuer and serial number, and writes the CA's next list. Repeating it changes no entry.
    /// </summary>
    /// <param name="authority">The CA that issued it.</param>
    /// <param name="serial">The serial number; <c>resource.unknown</c> where the CA never gave it out.</param>
    /// <param name="reason">Why. A compromised key loses all its certificates: a renewal leaves it two that are valid.</param>
    /// <param name="passphrase">Of the CA's key file.</param>
    public Outcome<RevocationList> Revoke(
        CertificateIdentity authority,
        CertificateSerial serial,
        RevocationReason reason,
        SecretBytes passphrase
    )
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (Folder(authority) is not { } folder)
            return UnknownAuthority(authority);
        if (folder.Ledger.Issued.FirstOrDefault(entry => entry.Serial == serial) is not { } issued)
            return new Refusal(RefusalCode.ResourceUnknown, $"{authority} never issued a certificate with the serial number {serial}");

        return RevokeAll(
            folder,
            reason == RevocationReason.KeyCompromise ? folder.Ledger.SerialsOf(issued.KeyFingerprint) : [serial],
            reason,
            passphrase
        );
    }

    /// <summary>Revokes one certificate, or all of its key where that is compromised.</summary>
    public Outcome<RevocationList> Revoke(RoleCertificate certificate, RevocationReason reason, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        if (certificate.Role == CertificateRole.Root)
            return new Refusal(RefusalCode.CertificateRole, "a root can't be revoked: replace the grid's pins");
        Recall(certificate);
        return Revoke(IssuerIdentity(certificate.Identity), certificate.Serial, reason, passphrase);
    }

    /// <summary>Revokes every certificate that an identity has; <c>resource.unknown</c> where it has none.</summary>
    public Outcome<RevocationList> Revoke(CertificateIdentity identity, RevocationReason reason, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(identity);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (identity.Role == CertificateRole.Root)
            return new Refusal(RefusalCode.CertificateRole, "a root can't be revoked: replace the grid's pins");
        if (IssuerOf(identity) is not { } folder)
            return UnknownAuthority(IssuerIdentity(identity));

        var serials = folder.Ledger.Issued.Where(entry => entry.Identity == identity).Select(entry => entry.Serial).ToList();
        return serials.Count == 0
            ? new Refusal(RefusalCode.ResourceUnknown, $"{identity} has no certificate")
            : RevokeAll(folder, serials, reason, passphrase);
    }

    /// <summary>Writes a CA's next list with the same entries and a new nextUpdate.</summary>
    public Outcome<RevocationList> RefreshList(CertificateIdentity authority, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(passphrase);
        return Folder(authority) is { } folder
            ? RevokeAll(folder, [], RevocationReason.Unspecified, passphrase)
            : UnknownAuthority(authority);
    }

    /// <summary>Writes the next list of every CA; stops at the first refusal, what was written before stands.</summary>
    public Outcome<IReadOnlyList<RevocationList>> RefreshLists(SecretBytes passphrase)
    {
        var lists = new List<RevocationList>();
        foreach (var authority in Authorities)
        {
            if (!RefreshList(authority.Identity, passphrase).Is(out var list, out var refusal))
                return refusal;
            lists.Add(list);
        }

        return lists;
    }

    private static Refusal UnknownAuthority(CertificateIdentity authority) =>
        new(RefusalCode.ResourceUnknown, $"there is no CA {authority} here");

    private Outcome<RevocationList> RevokeAll(
        AuthorityFolder folder,
        IEnumerable<CertificateSerial> serials,
        RevocationReason reason,
        SecretBytes passphrase
    )
    {
        if (folder.Ledger.LastUpdate > Now)
            return new Refusal(RefusalCode.StateConflict, $"this machine's clock is behind the last list, of {folder.Ledger.LastUpdate:u}");
        if (!folder.OpenKey(passphrase).Is(out var key, out var refusal))
            return refusal;

        using (key)
        {
            // One that is recorded and has no room in a list would keep every later list from being made.
            var revoked = serials
                .Where(serial => !folder.Ledger.IsRevoked(serial))
                .Select(serial => new LedgerEntry.Revoked(serial, Now, reason))
                .ToList();
            if (
                revoked.Count > 0
                && MakeList(folder, key, [.. folder.Ledger.Revoked, .. revoked], folder.Ledger.LastNumber + 1, Now).Refusal is { } full
            )
                return full;
            foreach (var entry in revoked)
                folder.Record(entry);
            return WriteList(folder, key);
        }
    }

    private Outcome<RevocationList> WriteList(AuthorityFolder folder, SigningKey key)
    {
        if ((folder.Certificate.Role == CertificateRole.Root ? _options.RootListLifetime : _options.ListLifetime) is { } chosen)
            folder.KeepListLifetime(chosen);

        // It counts from some minutes ago, but from no earlier than what it tells of, or than the list before was made.
        var thisUpdate = folder
            .Ledger.Revoked.Select(entry => entry.Since)
            .Append(Since(folder.Certificate))
            .Append(folder.Ledger.LastUpdate ?? default)
            .Max();
        var number = folder.Ledger.LastNumber + 1;
        folder.Record(new LedgerEntry.Listed(number, Now));

        if (!MakeList(folder, key, folder.Ledger.Revoked, number, thisUpdate).Is(out var list, out var refusal))
            return refusal;
        folder.Publish(list);
        return list;
    }

    private Outcome<RevocationList> MakeList(
        AuthorityFolder folder,
        SigningKey key,
        IEnumerable<LedgerEntry.Revoked> revoked,
        ulong number,
        DateTimeOffset thisUpdate
    )
    {
        var longest = folder.Certificate.Role.LongestIssued();
        var kept = revoked.Where(entry => !RevocationList.MayForget(entry.Since, thisUpdate, longest));
        var der = new CertificateIssuer(folder.Name, key).List(
            number,
            kept,
            thisUpdate,
            Now + (folder.ListLifetime ?? _options.ListValidity)
        );
        return der.Length <= RevocationList.MaximumBytes
            ? RevocationList.Parse(der)
            : new Refusal(
                RefusalCode.InputTooLarge,
                $"the list of {folder.Certificate} is full: have another CA take its place, and revoke this one"
            );
    }
}
