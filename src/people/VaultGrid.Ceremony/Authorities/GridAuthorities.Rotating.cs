using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Authorities;

/// <content>A CA gives way to a successor (docs/operate/emergencies.md). The old CA's key is never needed.</content>
public sealed partial class GridAuthorities
{
    /// <summary>
    /// The CAs in force whose successors have newer lists, because their own keys could not be opened. Their certificates stop counting
    /// when those lists are overdue.
    /// </summary>
    public IReadOnlyList<RoleCertificate> PredecessorsBehind =>
        [
            .. from folder in Folders
            where WritesLists(folder) && folder.List?.Number < Folder(folder.Certificate.Identity)!.List?.Number
            select folder.Certificate,
        ];

    /// <summary>
    /// Makes a successor with a new key for a CA and for each CA below it, and issues their valid certificates again for the same keys.
    /// Old and new count until <see cref="FinishRotation"/>. Until then, repeating this only completes what an interruption left undone.
    /// </summary>
    /// <param name="authority">The CA; <c>resource.unknown</c> where there is none.</param>
    /// <param name="passphrase">Of the key file of the CA above, and for the new key files.</param>
    public Outcome<Rotation> Rotate(CertificateIdentity authority, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (Folder(authority) is not { } newest)
            return UnknownAuthority(authority);

        var (successors, certificates) = (new List<Successor>(), new List<IssuedCertificate>());
        foreach (var identity in AndBelow(authority))
        {
            var isDue = !IsUnderNewestIssuer(identity) || (identity == authority && PredecessorsInForce(identity).Count == 0);
            if (isDue && CreateSuccessor(identity, passphrase) is { } failed)
                return failed;

            // A cluster that was added during the rotation has no predecessor.
            if (Generations(identity) is not [.., var predecessor, var successor])
                continue;
            if (successor.List is null && RefreshList(identity, passphrase).Refusal is { } unlisted)
                return unlisted;
            successors.Add(new(successor.Certificate, successor.FolderName, predecessor.HasKeyOnToken && !successor.HasKeyOnToken));
            foreach (var old in LeavesToReissue(identity))
            {
                if (!Reissue(old, successor, passphrase).Is(out var issued, out var refusal))
                    return refusal;
                if (IssuerOf(old)!.Lapses(old.Serial))
                    successor.LetLapse(issued.Certificate.Serial);
                certificates.Add(issued);
            }
        }

        return new Rotation(successors, [.. certificates.OrderBy(issued => issued.Certificate.Identity.Uri, StringComparer.Ordinal)])
        {
            IsRepeated = Folder(authority) == newest,
        };
    }

    /// <summary>
    /// Revokes a CA's predecessor as superseded, and with it everything that it issued. A root is revoked by its successor's list.
    /// <c>state.conflict</c>: no rotation of this CA is under way, or it was interrupted.
    /// </summary>
    /// <param name="authority">The CA.</param>
    /// <param name="passphrase">Of the key file of the CA above; for the root, of the new root's.</param>
    /// <returns>The list that says so.</returns>
    public Outcome<RevocationList> FinishRotation(CertificateIdentity authority, SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(authority);
        ArgumentNullException.ThrowIfNull(passphrase);
        if (Folder(authority) is not { } successor)
            return UnknownAuthority(authority);
        var predecessors = PredecessorsInForce(authority).Select(folder => folder.Certificate.Serial).ToList();
        if (predecessors.Count == 0)
            return new Refusal(RefusalCode.StateConflict, $"no rotation of {authority} is under way");
        if (AndBelow(authority).FirstOrDefault(identity => !IsUnderNewestIssuer(identity) || LeavesSomebodyOut(identity)) is { } left)
            return new Refusal(RefusalCode.StateConflict, $"the rotation was interrupted at {left}: repeat it, then finish it");

        if (authority.Role != CertificateRole.Root)
            return RevokeIssued(
                IssuerIdentity(authority),
                entry => predecessors.Contains(entry.Serial),
                RevocationReason.Superseded,
                passphrase
            );

        // Only the newest root's list is handed out, so it names all earlier roots.
        var earlier = Generations(authority).SkipLast(1).Select(folder => folder.Certificate.Serial).ToList();
        return RevokeAll(authority, folder => folder == successor ? earlier : [], RevocationReason.Superseded, passphrase);
    }

    /// <summary>A bundle with one CA of each identity, for programs that predate rotation and refuse a second.</summary>
    /// <param name="newest">True for the successors; false for the CAs that they replace, as long as those count.</param>
    public AuthorityBundle BundleOfOneGeneration(bool newest)
    {
        var chosen = new List<AuthorityFolder>();
        foreach (var authority in Authorities)
        {
            var fitting = Generations(authority.Identity)
                .FindAll(folder =>
                    WritesLists(folder) && (authority.Role == CertificateRole.Root || chosen.Contains(IssuerOf(folder.Certificate)!))
                );
            if (fitting.Count > 0)
                chosen.Add(newest ? fitting[^1] : fitting[0]);
        }

        return BundleOf(chosen);
    }

    // From the top down. A CA that was revoked for good, such as a closed cluster's, gets no successor with its issuer's.
    private List<CertificateIdentity> AndBelow(CertificateIdentity authority)
    {
        List<CertificateIdentity> all = [authority];
        foreach (var below in Authorities.Where(below => below.Role != CertificateRole.Root))
        {
            if (all.Contains(IssuerIdentity(below.Identity)) && !IssuerOf(below)!.Ledger.IsRevoked(below.Serial))
                all.Add(below.Identity);
        }

        return all;
    }

    private List<AuthorityFolder> PredecessorsInForce(CertificateIdentity authority) =>
        [.. Generations(authority).SkipLast(1).Where(folder => EndedSince(folder) is null)];

    private bool IsUnderNewestIssuer(CertificateIdentity authority) => IssuerOf(Folder(authority)!.Certificate) == IssuerOf(authority);

    private Refusal? CreateSuccessor(CertificateIdentity authority, SecretBytes passphrase) =>
        authority.Role == CertificateRole.Root ? CreateRoot(passphrase) : CreateUnder(authority, passphrase).Refusal;

    // The newest of each key, in the order of their issue: a node's last key stays its last.
    private IEnumerable<RoleCertificate> LeavesToReissue(CertificateIdentity authority) =>
        PredecessorsInForce(authority)
            .Union(Generations(authority).SkipLast(1).TakeLast(1))
            .SelectMany(ValidLeaves)
            .Reverse()
            .DistinctBy(leaf => leaf.Key)
            .Reverse();

    private bool LeavesSomebodyOut(CertificateIdentity authority) =>
        LeavesToReissue(authority).Any(leaf => Folder(authority)!.Ledger.SerialsOf(leaf.Key.Fingerprint).Count == 0);

    // What expired only because its CA did is valid in this sense.
    private IEnumerable<RoleCertificate> ValidLeaves(AuthorityFolder folder) =>
        folder
            .Ledger.Issued.Where(entry => !entry.Identity.Role.IsAuthority())
            .Where(entry => entry.NotAfter >= Now || entry.NotAfter == folder.Certificate.NotAfter)
            .Select(entry => folder.Kept(entry.Serial))
            .OfType<RoleCertificate>()
            .Where(leaf => RevocationOf(leaf) is null);

    private Outcome<IssuedCertificate> Reissue(RoleCertificate old, AuthorityFolder successor, SecretBytes passphrase) =>
        successor.Ledger.Issued.LastOrDefault(entry =>
            entry.KeyFingerprint == old.Key.Fingerprint && !successor.Ledger.IsRevoked(entry.Serial)
        )
            is { } last
        && successor.Kept(last.Serial) is { } done
            ? new IssuedCertificate(done, FullChainPem(done))
            : Renew(old, passphrase);
}
