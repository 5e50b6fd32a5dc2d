using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// Under other CAs than a key's own, its administrators and the cluster's get new certificates for the keys that they have. Policies name
/// those keys by hash, so it doesn't matter who hands one in.
/// </summary>
internal sealed class Recertifying(Turn turn, Charter? charter, Joining joining)
{
    private const string Mark = "recertified";

    private bool IsNeeded => charter is not null && charter.Backups.Shared.Any(backup => backup.Evidence!.IsForeignTo(charter.Authorities));

    private List<KeyPolicy> Policies => field ??= [charter!.Admins, .. charter.Backups.Shared.Select(backup => backup.Policy!)];

    private IEnumerable<PolicyAdmin> Admins => Policies.SelectMany(policy => policy.Admins).Distinct();

    private Dictionary<Hash256, CertificateKey> Keys => field ??= FindKeys();

    private List<PolicyAdmin> Known => [.. Admins.Where(admin => Keys.ContainsKey(admin.Key))];

    // Another key or another charter makes the officer's step due again.
    private string State => Hash256.Sha256(Encoding.UTF8.GetBytes($"{charter!.Fingerprint} {string.Join(' ', Known)}")).ToString();

    /// <summary>None under the keys' own CAs. Nothing waits for more than a quorum.</summary>
    public IReadOnlyList<Step> Steps()
    {
        if (!IsNeeded)
            return [];
        List<Participant> people = [.. Admins.Select(Participant.Of).Distinct()];
        return
        [
            new("hand in your public key, since the CAs are new", people, HasHandedIn, Step.AtOnce(HandIn))
            {
                IsEnough = () => Policies.TrueForAll(policy => policy.Admins.Intersect(Known).Count() >= policy.Quorum),
                StaysOpen = true,
            },
            new("certify the administrators", [Participant.Officer], _ => turn.Folder.IsMarked(Mark, State), Step.AtOnce(Certify))
            {
                StaysOpen = true,
            },
            new("take your new certificate", people, HasCollected, Step.AtOnce(Collect)) { IsEnough = () => true, StaysOpen = true },
        ];
    }

    /// <summary>The operator tells the grid of the certificates, without which it calls no key from other CAs safe.</summary>
    public async Task ReportAsync()
    {
        if (!IsNeeded)
            return;
        foreach (var some in Admins.Select(CertificateOf).OfType<RoleCertificate>().Chunk(CertificateSightings.MostAtOnce))
            _ = await turn.Run.Grid.ReportCertificatesAsync(new([.. some.Select(each => each.Der)]), turn.Run.Cancellation).OrEnd();
        foreach (var who in Admins.Select(Participant.Of).Distinct().Where(who => !HasHandedIn(who) || !HasCollected(who)))
            turn.Ask($"{who} has no new certificate yet: they run this guide, then the officer, then they again");
        turn.Ask("have the officer certify the old keys of clients and passkeys with 'vaultgrid ca issue', and hand out authorities.pem");
    }

    // Whoever has approved anything in a key's history has left their public key in its backup.
    private Dictionary<Hash256, CertificateKey> FindKeys()
    {
        var approvers =
            from backup in charter!.Backups.Shared
            from record in backup.Evidence!.Changes.Prepend(backup.Evidence.Birth)
            from approval in record.Approvals
            select RoleCertificate.Parse(approval.Certificate.Span).Is(out var certificate, out _) ? certificate.Key : null;
        var handedIn = turn.Folder.Find("*.pub").Select(path => SharedFolder.Sound(path, CertificateFile.ReadPublicKey));
        return approvers.Concat(handedIn).OfType<CertificateKey>().DistinctBy(key => key.Hash).ToDictionary(key => key.Hash);
    }

    // Two policies may have different keys under one name.
    private static string NameOf(PolicyAdmin admin) => $"{Participant.Of(admin).Stem}-{admin.Key.ToString()[2..10]}.pem";

    private RoleCertificate? CertificateOf(PolicyAdmin admin) =>
        SharedFolder.Sound(turn.Folder[NameOf(admin)], CertificateFile.Read) is { } found && PolicyAdmin.Of(found) == admin ? found : null;

    private bool IsCertified(PolicyAdmin admin) =>
        CertificateOf(admin) is { } found && ChainVerifier.VerifyIssued(found, charter!.Authorities).Refusal is null;

    private IEnumerable<PolicyAdmin> Of(Participant who) => Admins.Where(admin => Participant.Of(admin) == who);

    private IEnumerable<RoleCertificate> CertificatesOf(Participant who) => Of(who).Select(CertificateOf).OfType<RoleCertificate>();

    private bool HasHandedIn(Participant who) => Of(who).All(Known.Contains) || turn.Folder.PublicKey(who) is not null;

    private bool HasCollected(Participant who) =>
        CertificatesOf(who).All(certificate => turn.Folder.IsMarked(NameOf(PolicyAdmin.Of(certificate)), $"{certificate.Serial}"));

    private void HandIn()
    {
        var own = CertificateFile.Read(turn.Home[$"{turn.Me!.Stem}.pem"]);
        DurableFile.Write(turn.Folder.PublicKeyPath(turn.Me), CertificateFile.PublicKeyToPem(own.Key));
    }

    private void Certify()
    {
        if (!Founding.HasVouched(turn, charter!))
            throw CommandEndedException.Unverified("the folder has other policies or backups than you vouched for");
        using var desk = OfficersDesk.Open(turn);
        var due = Known.FindAll(admin => !desk.IsRevoked(Keys[admin.Key]) && !IsCertified(admin));
        var shown = new Report(new JsonObject()).Line("the keys come from other CAs, whose revocations are not known here");
        due.ForEach(admin => shown.Field("certifies", admin));
        Confirmation.AskOfficer(turn.Run, shown, turn.Yes, "certify these administrators?");
        foreach (var admin in due)
        {
            var issued = desk.Authorities.Issue(
                CertificateIdentity.Parse(admin.Identity).Value,
                Keys[admin.Key],
                ServerNames.None,
                desk.Passphrase
            );
            DurableFile.Write(turn.Folder[NameOf(admin)], issued.OrEnd(admin.Identity).FullChainPem);
            turn.Did($"certified {admin.Identity}");
        }

        turn.Folder.Mark(Mark, State);
        foreach (var who in Admins.Except(Known).Select(Participant.Of))
            turn.Ask($"have {who} run this guide, and then run it again: a new backup takes the certificates of all administrators");
        turn.Ask("if the old CAs had revoked one of these administrators, revoke them again with 'vaultgrid ca revoke'");
    }

    private void Collect()
    {
        var authorities = joining.Verified().Authorities;
        var usual = turn.Home[$"{turn.Me!.Stem}.pem"];
        foreach (var certificate in CertificatesOf(turn.Me))
        {
            var name = NameOf(PolicyAdmin.Of(certificate));
            _ = ChainVerifier.VerifyIssued(certificate, authorities).OrEnd(turn.Folder[name]);
            var path = SharedFolder.Sound(usual, CertificateFile.Read)?.Key.Equals(certificate.Key) is false ? turn.Home[name] : usual;
            DurableFile.Write(path, CertificateFile.ToPem(certificate, authorities));
            turn.Folder.Mark(name, $"{certificate.Serial}");
            turn.Did($"wrote {path}");
        }
    }
}
