using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Policies;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The officer compares and certifies the holders' keys, and vouches for the <see cref="Charter"/>.</summary>
/// <param name="turn">The run.</param>
/// <param name="grid">The description.</param>
/// <param name="holders">Who gets a certificate.</param>
/// <param name="charter">What the folder holds now; null before the officer's first turn.</param>
internal sealed class Founding(Turn turn, GridDescription grid, IReadOnlyList<KeyHolder> holders, Charter? charter)
{
    private const string Mark = "officer";
    private const string Vouched = "vouched for";

    /// <summary>The same for the steps after this one.</summary>
    public Charter Charter => charter ?? throw CommandEndedException.Usage("the officer has yet to certify the keys");

    public Step OfNewGrid() => Certifying("make the CAs, certify the keys, and tell everybody the grid's fingerprint", Found);

    public Step OfOldGrid(FolderKeys backups) =>
        Certifying("certify the new keys, and tell everybody the grid's fingerprint", () => Refound(backups));

    /// <summary>Says the fingerprint, if it is the one that this officer vouched for.</summary>
    public void Remind()
    {
        if (turn.Me == Participant.Officer && charter is not null && HasVouched(turn, charter))
            turn.Result("fingerprint", $"fingerprint of {Charter.Name}", charter.Fingerprint);
    }

    private static string NewSalt() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    // Not the fingerprint itself, which somebody would copy from there.
    private static string StateOf(Charter vouched) => Hash256.Sha256(Encoding.UTF8.GetBytes(vouched.Fingerprint)).ToString();

    /// <summary>True where the officer who runs the command has vouched for just this charter.</summary>
    public static bool HasVouched(Turn turn, Charter of) => turn.Home.Noted(Participant.Officer, Vouched) == of.Fingerprint;

    private Step Certifying(string what, Action work) => Step.Of(Participant.Officer, what, IsDone, Step.AtOnce(work));

    private bool IsDone() =>
        charter is not null
        && turn.Folder.IsMarked(Mark, StateOf(charter))
        && (turn.Me != Participant.Officer || HasVouched(turn, charter))
        && holders.All(holder => turn.Folder.Certificate(holder.Who)?.Key.Equals(turn.Folder.PublicKey(holder.Who)) is true);

    private void Found()
    {
        var keys = ComparedKeys();
        var admins = keys.Where(key => key.Holder.Who.IsAdmin).ToList();
        var policy = grid.FirstAdmins([.. admins.Select(key => key.Key)]);
        var rights = GridRights.Create(1, grid.Rights).OrEnd("grid.json");
        Confirm(policy, rights, FolderKeys.None);

        using var desk = OfficersDesk.OpenOrCreate(turn, grid);
        CheckIsFirst(desk, policy);
        var authorities = Certify(desk, keys);
        DurableFile.Write(turn.Home.Admins, policy.ToUtf8());
        FolderPolicy.Write(turn.Folder, policy);
        PutRootKeyAside();
        var recovery = admins.Select(key => Charter.RecoveryKeyOf(key.Holder, key.Recovery)).OfType<PolicyAdmin>();
        Vouch(new Charter(NewSalt(), grid, authorities, [policy], [.. recovery], rights, FolderKeys.None));
    }

    private void Refound(FolderKeys backups)
    {
        var policies = FolderPolicy.In(turn.Folder).Select(found => found.Policy).ToList();
        foreach (var cluster in grid.Clusters)
            OwnAdmins.Check(turn, policies[^1], cluster);
        var (keys, rights) = (ComparedKeys(), Charter.SavedRights(turn.Folder));
        Confirm(policies[^1], rights, backups);

        using var desk = OfficersDesk.Open(turn);
        Vouch(new Charter(NewSalt(), grid, Certify(desk, keys), policies, [], rights, backups));
    }

    // An enclave obeys the administrators that it was provisioned with, and a CA directory serves one grid.
    private void CheckIsFirst(OfficersDesk desk, KeyPolicy policy)
    {
        var isOwn = File.Exists(turn.Home.Admins) && InputFile.Utf8(turn.Home.Admins).AsSpan().SequenceEqual(policy.ToUtf8());
        if (!isOwn && (desk.HasCertifiedNodes || turn.Folder.Find("*.csr").Any()))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.StateConflict.Name(),
                $"there are nodes under the CAs in {turn.Home.Authorities}, and they don't obey these administrators with this quorum",
                "to change those, finish with the first ones and have them approve that; for another grid, use another directory"
            );
    }

    private List<(KeyHolder Holder, CertificateKey Key, CertificateKey? Recovery)> ComparedKeys()
    {
        var keys = holders
            .Select(holder =>
                (
                    Holder: holder,
                    Key: CertificateFile.ReadPublicKey(turn.Folder.PublicKeyPath(holder.Who)),
                    Recovery: turn.Folder.RecoveryKey(holder.Who)
                )
            )
            .ToList();
        foreach (var (holder, key, recovery) in keys)
            turn.Heard.Fingerprint(holder.Who.Name, OwnKeys.FingerprintOf(holder, key, recovery), holder.Who);
        return keys;
    }

    private void Confirm(KeyPolicy admins, GridRights? rights, FolderKeys backups)
    {
        var shown = new Report(new JsonObject())
            .Field("grid", grid.Name)
            .Field("address", grid.Address)
            .Field("runs as", grid.Deployment.ToString().ToLowerInvariant())
            .Field("database", grid.Database)
            .Field("relays' database", grid.RelayDatabase)
            .Field("operator", grid.OperatorKey.Identity)
            .Field(
                "first key",
                grid.Sharing is { } sharing
                    ? $"{grid.Key}, shared: any {sharing.Faulty + 1} holders use it"
                    : $"{grid.Key}, copied: {CopiedKeyCreation.Risk}"
            );
        foreach (var line in grid.Sharing is null || backups.All.Count > 0 ? [] : RuleFile.Write(grid.Sharing.Rules).TrimEnd().Split('\n'))
            shown.Field("its rules", line);
        shown.AddAll(grid.Wallet.Lines);
        foreach (var host in grid.Hosts)
            shown.Field(
                $"host {host.Name}",
                string.Join(", ", (object?[])[.. host.Nodes, host.HasRelay ? "relay" : "no relay", host.Address]).TrimEnd(' ', ',')
            );
        shown.AddAll(PolicyText.Lines(admins));
        foreach (var line in rights?.Lines ?? [])
            shown.Field("right", line);
        foreach (var backup in backups.OfClusters)
            shown.Field(
                "restores",
                $"{backup.Node.Cluster}/{backup.Policy.KeyId} with policy {backup.Policy.Number}, of {UtcTime.Format(backup.Content.Time)}"
            );
        foreach (var backup in backups.Shared)
            shown.Field(
                "restores",
                $"{backup.Policy!.KeyId} with policy {backup.ReadNewestPolicy().Number}, on {FolderKeys.HoldersOf(backup, grid.Nodes)}"
            );
        var served = backups
            .OfClusters.Select(backup => backup.Node.Cluster)
            .Concat(backups.Shared.SelectMany(backup => FolderKeys.HoldersOf(backup, grid.Nodes).Clusters));
        foreach (var cluster in backups.All.Count == 0 ? [] : grid.Clusters.Except(served))
            shown.Field("restores", $"nothing in cluster {cluster}");
        if (backups.All.Count > 0)
            shown.Line(
                "if the CA directory comes from a backup, run 'vaultgrid ca catch-up' with the last parcel first: else later revocations are lost"
            );
        Confirmation.AskOfficer(turn.Run, shown, turn.Yes, "is this the grid that was agreed?");
    }

    private TrustedAuthorities Certify(OfficersDesk desk, List<(KeyHolder Holder, CertificateKey Key, CertificateKey? Recovery)> keys)
    {
        var authorities = desk.Authorities;
        if (grid.Clusters.Except(authorities.Authorities.Select(ca => ca.Cluster).OfType<ClusterId>()).ToList() is [var missing, ..])
            throw CommandEndedException.Usage($"there is no CA of cluster {missing}", "add it with 'vaultgrid ca add-cluster'");
        foreach (var (holder, key, _) in keys)
            desk.CheckIsNotRevoked(holder.Identity, key);

        // Several people may run the grid under one name, so the operator's other keys stay, unless a new one stands in for a lost one.
        bool IsKnown(CertificateKey key) => authorities.Issued.Any(issued => issued.KeyFingerprint == key.Fingerprint);
        var successors = keys.Where(each => each.Holder.Who != Participant.Operator || !IsKnown(each.Key))
            .Select(each => (each.Holder.Identity, each.Key))
            .ToList();
        desk.ConfirmRevocations(successors);
        successors.ForEach(each => desk.RevokeOthers(each.Identity, each.Key));
        foreach (var (holder, key, _) in keys)
        {
            var issued = authorities.Issue(holder.Identity, key, holder.Who.IsHost ? grid.ServerNames : ServerNames.None, desk.Passphrase);
            DurableFile.Write(turn.Folder.CertificatePath(holder.Who), issued.OrEnd(holder.Who.Name).FullChainPem);
            turn.Did($"certified {holder.Identity}");
        }

        return desk.WriteBundle(authorities.Authorities.Where(ca => ca.Role != CertificateRole.Root).Select(ca => ca.Identity));
    }

    private void PutRootKeyAside()
    {
        var key = Path.Combine(turn.Home.Authorities, "root", "key.pem");
        if (!File.Exists(key) || File.Exists(turn.Home["safe/root.key"]))
            return;
        DurableFile.Publish(key, turn.Home.Prepared("safe/root.key"));
        turn.Ask("move safe/root.key from this machine into a safe: it is needed once a year");
    }

    private void Vouch(Charter vouched)
    {
        turn.Home.Note(Participant.Officer, Vouched, vouched.Fingerprint);
        DurableFile.Write(turn.Folder[Charter.SaltFile], vouched.Salt);
        turn.Folder.Mark(Mark, StateOf(vouched));
    }
}
