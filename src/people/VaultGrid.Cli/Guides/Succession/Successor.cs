using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Routine;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Succession;

/// <summary>The administrator who comes and the one who leaves: what the officer does about them, and what others check.</summary>
internal sealed class Successor(Turn turn, int leaver, int number) : INewcomers
{
    public KeyHolder Holder { get; } =
        new(Participant.Admin(number), CertificateIdentity.Admin((uint)number), Participant.Admin(number).Stem);

    public CertificateIdentity Leaver { get; } = CertificateIdentity.Admin((uint)leaver);

    public string ParcelPath => turn.Folder["parcel.pem"];

    public string CertificatePath => turn.Folder.CertificatePath(Holder.Who);

    /// <summary>Null until the folder has a certificate of the successor's key.</summary>
    public AdminSwap? Swap =>
        turn.Folder.Certificate(Holder.Who) is { } found
        && found.Identity == Holder.Identity
        && found.Key.Equals(turn.Folder.PublicKey(Holder.Who))
            ? new AdminSwap((uint)leaver, PolicyAdmin.Of(found))
            : null;

    public Hash256? FirstKey => Swap?.Successor.Key;

    public bool IsLeaverRevoked => turn.Folder.IsMarked("revoked", Leaver.Uri);

    // Only an approved request names a recovery key.
    public bool Outdate(SharedBackup old, VerifiedKey key) =>
        IsIn(key.Policy) && !IsIn(old.Policy) && turn.Folder.RecoveryKey(Holder.Who) is null;

    // The holders are the old ones, so each is compared.
    public IEnumerable<Enclave.Contracts.KeyHolder> Dating(SharedBackup backup) => IsIn(backup.Policy) ? backup.Version.Holders : [];

    /// <summary>Ends the command unless the successor has told the participant the fingerprint of the folder's key.</summary>
    public CertificateKey Compare()
    {
        var key = CertificateFile.ReadPublicKey(turn.Folder.PublicKeyPath(Holder.Who));
        turn.Heard.Fingerprint(Holder.Who.Name, OwnKeys.FingerprintOf(Holder, key, turn.Folder.RecoveryKey(Holder.Who)), Holder.Who);
        return key;
    }

    /// <summary>The officer's first part. The leaver is revoked only once no policy needs their approval.</summary>
    public void Certify(IReadOnlyList<Seat> seats)
    {
        var key = Compare();
        using var desk = OfficersDesk.Open(turn);
        desk.CheckIsNotRevoked(Holder.Identity, key);
        if (desk.Authorities.Issued.Any(issued => issued.Identity == Holder.Identity && issued.KeyFingerprint != key.Fingerprint))
            throw CommandEndedException.Usage($"{Holder.Who} has had another key", "give the successor a number that nobody has had");

        var shown = new Report(new JsonObject())
            .Field("certifies", Holder.Identity.Uri)
            .Field($"replaces {Leaver} in", string.Join(", ", seats.Select(seat => seat.Title)));
        Confirmation.AskOfficer(turn.Run, shown, turn.Yes, "is this what was agreed, and is no policy missing?");

        var issued = desk.Authorities.Issue(Holder.Identity, key, ServerNames.None, desk.Passphrase).OrEnd(Holder.Who.Name);
        HandOut(desk);
        DurableFile.Write(CertificatePath, issued.FullChainPem);
        turn.Did($"certified {Holder.Identity}");
    }

    /// <summary>The officer's second part.</summary>
    public void RevokeLeaver()
    {
        var shown = new Report(new JsonObject()).Field("revokes", $"{Leaver}, for good");
        Confirmation.AskOfficer(turn.Run, shown, turn.Yes, "has the operator told you that every policy is changed?");
        using var desk = OfficersDesk.Open(turn);
        _ = desk.Authorities.Revoke(Leaver, RevocationReason.AffiliationChanged, desk.Passphrase).OrEnd();
        HandOut(desk);
        turn.Did($"revoked {Leaver}");
    }

    private bool IsIn(KeyPolicy? policy) => Swap is { } swap && policy?.Admins.Contains(swap.Successor) is true;

    private void HandOut(OfficersDesk desk)
    {
        BackupRenewal.HandOutCertificates(turn, desk);
        DurableFile.Write(ParcelPath, RoutineParcel.PemOf(desk.Authorities));
        if (desk.Authorities.Issued.Where(issued => issued.Identity == Leaver).All(issued => issued.RevokedSince is not null))
            turn.Folder.Mark("revoked", Leaver.Uri);
    }
}
