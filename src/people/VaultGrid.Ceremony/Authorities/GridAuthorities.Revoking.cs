using VaultGrid.Ceremony.Keys;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>Revocations and lists.</content>
public sealed partial class GridAuthorities
{
    private const string RootIsRotated = "a root can't be revoked: replace it with 'ca rotate'";

    /// <summary>
    /// Revokes one certificate, given by its issuer and serial number, and writes the CA's next list. Repeating it changes no entry.
    /// </summary>
    /// <param name="authority">The CA that issued it.</param>
    /// <param name="serial">The serial number; <c>resource.unknown</c> where the CA never gave it out.</param>
    /// <param name="reason">
    /// Why. A compromised key loses all its certificates. Unless the one is only superseded, its renewals go with it: its holder may not
    /// have fetched them yet.
    /// </param>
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
        if (Folder(authority) is null)
            return UnknownAuthority(authority);
        if (
            Generations(authority).SelectMany(folder => folder.Ledger.Issued).FirstOrDefault(entry => entry.Serial == serial)
            is not { } issued
        )
            return new Refusal(RefusalCode.ResourceUnknown, $"{authority} never issued a certificate with the serial number {serial}");

        return RevokeIssued(
            authority,
            entry => entry.Serial == serial || (entry.KeyFingerprint == issued.KeyFingerprint && GoesWithIt(entry)),
            reason,
            passphrase
        );

        bool GoesWithIt(LedgerEntry.Issued ofSameKey) =>
            reason == RevocationReason.KeyCompromise || (reason != RevocationReason.Superseded && ofSameKey.NotAfter > issued.NotAfter);
    }

    /// <summary>Revokes one certificate, or all of its key where that is compromised.</summary>
    public Outcome<RevocationList> Revoke(RoleCertificate certificate, RevocationReason reason, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        if (certificate.Role == CertificateRole.Root)
            return new Refusal(RefusalCode.CertificateRole, RootIsRotated);
        Recall(certificate);
        return Revoke(IssuerIdentity(certificate.Identity), certificate.Serial, reason, passphrase);
    }

    /// <summary>Revokes every certificate that an identity has; <c>resource.unknown</c> where it has none.</summary>
    public Outcome<RevocationList> Revoke(CertificateIdentity identity, RevocationReason reason, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(identity);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (identity.Role == CertificateRole.Root)
            return new Refusal(RefusalCode.CertificateRole, RootIsRotated);
        var authority = IssuerIdentity(identity);
        if (Folder(authority) is null)
            return UnknownAuthority(authority);

        return Generations(authority).SelectMany(folder => folder.Ledger.Issued).Any(entry => entry.Identity == identity)
            ? RevokeIssued(authority, entry => entry.Identity == identity, reason, passphrase)
            : new Refusal(RefusalCode.ResourceUnknown, $"{identity} has no certificate");
    }

    /// <summary>Writes a CA's next list with the same entries and a new nextUpdate; during a rotation, its predecessor's too.</summary>
    public Outcome<RevocationList> RefreshList(CertificateIdentity authority, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(passphrase);
        return Folder(authority) is null
            ? UnknownAuthority(authority)
            : RevokeAll(authority, _ => [], RevocationReason.Unspecified, passphrase);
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

    private Outcome<RevocationList> RevokeIssued(
        CertificateIdentity authority,
        Func<LedgerEntry.Issued, bool> isMeant,
        RevocationReason reason,
        SecretBytes passphrase
    ) => RevokeAll(authority, folder => folder.Ledger.Issued.Where(isMeant).Select(entry => entry.Serial), reason, passphrase);

    /// <summary>Has a CA and its predecessors revoke what is theirs. Those in force write their next lists, all with one number.</summary>
    /// <returns>The list of the newest.</returns>
    private Outcome<RevocationList> RevokeAll(
        CertificateIdentity authority,
        Func<AuthorityFolder, IEnumerable<CertificateSerial>> serialsOf,
        RevocationReason reason,
        SecretBytes passphrase
    )
    {
        var generations = Generations(authority);
        var number = generations.Max(folder => folder.Ledger.LastNumber) + 1;
        if (!Revoke(generations[^1], Entries(generations[^1]), number, passphrase).Is(out var list, out var refusal))
            return refusal;

        foreach (var predecessor in generations.SkipLast(1))
        {
            var revoked = Entries(predecessor);

            // Without a list, the entries still keep the key from being renewed.
            if (!WritesLists(predecessor))
                revoked.ForEach(predecessor.Record);
            // Its key may be lost, which must not hold up the lists of the others: see PredecessorsBehind.
            else if (Revoke(predecessor, revoked, number, passphrase).Refusal is { } failed && revoked.Count > 0)
                return failed with
                {
                    Detail =
                        $"{predecessor.FolderName} can't revoke its certificates, which count until its rotation is finished: {failed.Detail}",
                };
        }

        return list;

        List<LedgerEntry.Revoked> Entries(AuthorityFolder folder) =>
            [
                .. serialsOf(folder)
                    .Where(serial => !folder.Ledger.IsRevoked(serial))
                    .Select(serial => new LedgerEntry.Revoked(serial, Now, reason)),
            ];
    }

    private Outcome<RevocationList> Revoke(AuthorityFolder folder, List<LedgerEntry.Revoked> revoked, ulong number, SecretBytes passphrase)
    {
        if (folder.Ledger.LastUpdate > Now)
            return new Refusal(RefusalCode.StateConflict, $"this machine's clock is behind the last list, of {folder.Ledger.LastUpdate:u}");
        if (!folder.OpenKey(passphrase, _options.AskForPin).Is(out var key, out var refusal))
            return refusal;

        using (key)
        {
            // One that is recorded and has no room in a list would keep every later list from being made.
            if (revoked.Count > 0 && MakeList(folder, key, [.. folder.Ledger.Revoked, .. revoked], number, Now).Refusal is { } full)
                return full;
            foreach (var entry in revoked)
                folder.Record(entry);
            return WriteList(folder, key, number);
        }
    }

    private Outcome<RevocationList> WriteList(AuthorityFolder folder, SigningKey key, ulong number)
    {
        if ((folder.Certificate.Role == CertificateRole.Root ? _options.RootListLifetime : _options.ListLifetime) is { } chosen)
            folder.KeepListLifetime(chosen);

        // It counts from some minutes ago, but from no earlier than what it tells of, or than the list before was made.
        var thisUpdate = folder
            .Ledger.Revoked.Select(entry => entry.Since)
            .Append(Since(folder.Certificate))
            .Append(folder.Ledger.LastUpdate ?? default)
            .Max();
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
        // A CA's revocation is never left out: the CA stays in every bundle, and would count again.
        var role = folder.Certificate.Role;
        var kept =
            role.PathLength() > 0
                ? revoked
                : revoked.Where(entry => !RevocationList.MayForget(entry.Since, thisUpdate, role.LongestIssued()));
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
                $"the list of {folder.Certificate} is full: have another CA take its place with 'ca rotate'"
            );
    }
}
