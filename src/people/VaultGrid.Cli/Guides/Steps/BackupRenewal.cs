using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// Backs up anew the shared keys whose backups a guide's newcomers have outdated. One that takes more than the guide's people and files is
/// left to the operator: the old backup still restores, so that doesn't hold the guide up.
/// </summary>
internal sealed class BackupRenewal(Turn turn, INewcomers newcomers)
{
    private const string Recipient = "recipient.pem";

    private readonly UntestedBackups _untested = new(turn);

    /// <summary>The officer's part. A backup takes the certificates of all administrators, also of those who are away.</summary>
    public static void HandOutCertificates(Turn turn, OfficersDesk desk)
    {
        foreach (var admin in desk.Authorities.Current().Select(each => each.Certificate).Where(each => each.Role == CertificateRole.Admin))
            DurableFile.Write(turn.Folder[$"{admin.Key.Hash.ToString()[2..18]}.{Recipient}"], CertificateFile.ToPem(admin.Der));
    }

    /// <param name="kept">The newest backup of each key so far.</param>
    public async Task RunAsync(IEnumerable<SharedBackup> kept)
    {
        _untested.Delete();
        var seen = new HashSet<Hash256>();
        foreach (var old in kept)
        {
            if (!(await PresentHolders.VerifiedAsync(turn.Run, old.Version.Key)).Is(out var key, out _))
                continue;
            if (!newcomers.Outdate(old, key))
                continue;
            seen.Add(key.Key);
            await RenewAsync(key, old);
        }

        await NameOthersAsync(seen);
        _untested.Announce();
    }

    private async Task NameOthersAsync(HashSet<Hash256> seen)
    {
        if (!(await KeySafetyText.AskAsync(turn.Run.Grid, turn.Run.Cancellation)).Is(out var judged, out var refusal))
        {
            turn.Ask($"look for outdated backups with 'vaultgrid grid status'; the guide can't: {refusal.Detail}");
            return;
        }

        foreach (var key in judged.Where(key => key.Backup == BackupStates.Outdated && !seen.Contains(key.Key)))
            turn.Ask($"the backup of '{key.Name}' is outdated: {key.BackupRemedy}");
    }

    private async Task RenewAsync(VerifiedKey key, SharedBackup old)
    {
        try
        {
            // Only an approved request names recovery keys, and the folder can't show the approvers which are the right ones.
            var admins = (old.Policy ?? key.Policy).Admins.Select(admin => admin.Key);
            if (old.Boxes[0].Pieces.Select(piece => piece.Admin).Except(admins).Any())
                throw CommandEndedException.Usage("its administrators have to approve their recovery keys (docs/more/tokens.md)");
            await turn.PatientlyAsync(() => FetchAsync(key));
            turn.Did($"backed up '{key.Birth.KeyId}' anew");
        }
        catch (CommandEndedException failed) when (!Turn.Passes(failed))
        {
            _untested.Delete(key.Key);
            turn.Ask(
                $"the backup of '{key.Birth.KeyId}' is outdated: run 'vaultgrid key backup', and test it; the guide can't: {failed.Message}"
            );
        }
    }

    private async Task FetchAsync(VerifiedKey key)
    {
        var place = _untested.PlaceOf(key.Key);
        var admins = key.Policy.Admins.SelectMany(admin => new[] { "--admin", CertificateOf(admin) });
        _untested.Delete(key.Key);
        _ = await turn.Run.CallAsync(["key", "backup", $"{key.Key}", .. admins, "--out", place]);

        var needed = BackupLife.SharesToTest(key.Certified.Version.Faulty);
        if (SharedBackup.In(place) is not [{ Evidence: not null } made] || made.Shares.Count < needed)
            throw CommandEndedException.Usage($"fewer than {needed} holders gave their shares; those of other sites take --all-sites");
    }

    // Any source will do, since the policy names the key.
    private string CertificateOf(PolicyAdmin admin)
    {
        var own = turn.Home[$"{Participant.Of(admin).Stem}.pem"];
        return turn.Folder.Find($"*.{Recipient}").Append(own).FirstOrDefault(Fits)
            ?? throw CommandEndedException.Usage($"it has no valid certificate of {admin.Identity}");

        bool Fits(string path) =>
            SharedFolder.Sound(path, CertificateFile.Read) is { } found
            && turn.Run.GridAuthorities.Verify(found, CertificateRole.Admin, turn.Run.Now).Is(out var valid, out _)
            && PolicyAdmin.Of(valid) == admin;
    }
}
