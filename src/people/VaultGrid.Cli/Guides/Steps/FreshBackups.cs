using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// The last steps of a guide that has outdated some backups: those of <see cref="BackupRenewal"/> are tested, and go into the operator's
/// kit. The operator tests and keeps their own copies, whatever the folder holds.
/// </summary>
/// <param name="turn">The run.</param>
/// <param name="newcomers">Those who have outdated them.</param>
/// <param name="connect">Connects the operator to the grid.</param>
internal sealed class FreshBackups(Turn turn, INewcomers newcomers, Func<Task> connect)
{
    // An ephemeral point, nonce, piece and tag.
    private const int P256PieceLength = P256PublicKey.Length + 12 + 32 + 16;

    private readonly UntestedBackups _untested = new(turn);

    /// <summary>None until there is a new backup.</summary>
    public IEnumerable<Step> Steps()
    {
        if (!_untested.WereMade)
            return [];
        var backups = _untested.Read();
        var holders = backups.SelectMany(backup => backup.Version.Holders).ToList();
        var pieces = new Pieces(turn, node => holders.First(holder => holder.Node == node).Device, [.. backups.Select(OpeningOf)]);
        return
        [
            Step.Of(
                Participant.Operator,
                "hand the new backups out; the next two steps have an hour",
                () => _untested.AreHandedOut && pieces.AreOffered,
                OfferAsync
            ),
            pieces.Open("open your piece of each new backup for its test", _ => VerifyAsAdmin(backups)),
            Finish.With(turn, "test the new backups, and keep them", newcomers, TestAllAsync, _untested.Delete, mark: "backed-up"),
        ];

        async Task OfferAsync()
        {
            await connect();
            _untested.HandOut();
            await turn.PatientlyAsync(pieces.OfferAsync);
        }

        async Task TestAllAsync()
        {
            await connect();
            foreach (var backup in backups)
                await TestAsync(backup, pieces);
            var tested = string.Join(", ", backups.Select(backup => $"'{backup.Policy!.KeyId}'"));
            turn.Ask(
                backups.Count > 0
                    ? $"copy {turn.Home[OwnDirectory.Kit]} to the safe, and then destroy the earlier backups of {tested}"
                    : "the new backups are gone from your directory: keep the earlier ones, run 'vaultgrid key backup', and test it"
            );
            turn.Ask("erase all copies of the folder, which has held backups");
        }
    }

    private static Opening OpeningOf(SharedBackup backup) =>
        new($"test-{backup.Version.Key.ToString()[2..10]}", backup.Policy!, backup.Boxes);

    private void VerifyAsAdmin(IReadOnlyList<SharedBackup> backups)
    {
        if (backups.SelectMany(backup => backup.Version.Holders).Distinct().CountBy(holder => holder.Node).Any(node => node.Value > 1))
            throw CommandEndedException.Unverified("the folder's new backups name two device keys for one node");
        foreach (var backup in backups)
        {
            var compared = newcomers.Dating(backup).ToList();
            if (compared.Count == 0)
                throw CommandEndedException.Unverified($"{backup.Shares[0].Path} is older than this ceremony");

            // A piece for a P-256 key opens only with the version that names its device. An old one for an RSA key opens with any.
            var isBound = backup.Boxes.SelectMany(box => box.Pieces).All(piece => piece.Sealed.Length == P256PieceLength);
            foreach (var (node, device) in isBound ? compared : backup.Version.Holders)
                turn.Heard.DeviceKey(node, device);
        }
    }

    private async Task TestAsync(SharedBackup backup, Pieces pieces)
    {
        var opening = OpeningOf(backup);
        var files = backup.Shares.Select(share => share.Path).ToList();
        Report? proof = null;
        string[] test = ["key", "backup", "verify", .. files, .. pieces.Of(opening)];
        await pieces.UseAsync(() => turn.PatientlyAsync(async () => proof = await turn.Run.CallAsync(test)));
        if ((bool?)proof!.Json["enough"] is not true)
            throw CommandEndedException.Usage(
                $"the holders of '{opening.Policy.KeyId}' have changed again since its new backup was made",
                "make another with 'vaultgrid key backup', and test it; the nodes need nothing more of this guide"
            );

        var kept = new OutputFiles();
        foreach (var share in backup.Shares)
            kept.AddUnlessWritten(PlaceInKit(share), share.File.ToBytes());
        kept.Write();
        turn.Said.Line($"tested backup of {opening.Policy.KeyId}: version {backup.Version.Number}, in {turn.Home[OwnDirectory.Kit]}");
        var openers = proof.Json["pieces"]!.AsArray().Select(number => opening.Holders[(int)number! - 1]);
        foreach (var absent in opening.Holders.Except(openers))
            turn.Ask($"the piece of {absent} of '{opening.Policy.KeyId}' is untested: test it with 'vaultgrid key backup verify'");
    }

    // A backup that was made by hand meanwhile has the same names, and may be another key's.
    private string PlaceInKit(KeptShare share)
    {
        var path = turn.Home.Prepared($"{OwnDirectory.Kit}/{Path.GetFileName(share.Path)}");
        var isTaken = File.Exists(path) && KeptShare.Salvage(path)?.File.Backup.Hash() != share.File.Backup.Hash();
        return isTaken ? Path.ChangeExtension(path, $"{share.File.Backup.Hash().ToString()[2..10]}.backup") : path;
    }
}
