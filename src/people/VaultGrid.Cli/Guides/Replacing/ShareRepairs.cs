using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// Shares that other holders repair. The approval of <c>repair-share</c> names no version, so a refresh in the meantime doesn't spoil it.
/// </summary>
internal sealed class ShareRepairs(Turn turn, IReadOnlyList<LostShare> planned, KeyPolicy? admins)
{
    public IEnumerable<Motion> Motions => planned.Select(MotionOf);

    /// <summary>An administrator's check that shares go only to devices which their hosts have shown.</summary>
    public void VerifyAsAdmin()
    {
        foreach (var share in planned)
            turn.Heard.DeviceKey(share.Node, share.Device);
    }

    /// <summary>Has the holders take the key's new devices, as far as that is approved.</summary>
    public async Task ReplaceDevicesAsync(Agenda agenda, KeySurvey key)
    {
        foreach (var motion in key.Lost.Intersect(planned).Select(MotionOf))
        {
            await agenda.UseAsync(motion, (_, approved) => turn.Run.CallAsync(["request", "execute", .. approved]));
            turn.Did($"done: {motion.Purpose}");
        }
    }

    /// <summary>Does what needs no further approval. The grid repairs by itself too, but not at once.</summary>
    public async Task CompleteAsync(KeySurvey key)
    {
        var (grid, hash) = (turn.Run.Grid.SharedKeys, key.Status.Key);
        foreach (var node in key.Lacking)
            CheckDone(await grid.RepairAsync(hash, node, turn.Run.Cancellation), $"the repair of the share of node {node}");
    }

    // Ceremonies fail while holders are still learning of each other's new devices, so every failure is worth another try.
    public static void CheckDone(Outcome<CeremonyStatus> held, string what)
    {
        if (held.Is(out var ceremony, out var refusal) && ceremony.State == "done")
            return;
        var why = refusal?.Detail ?? ceremony!.Refusal?.Detail ?? "it goes on";
        var hint = ceremony is null ? null : BindingText.WhoHoldsUp(ceremony.Ceremony);
        throw new CommandEndedException(ExitCode.Refused, RefusalCode.StateStale.Name(), $"{what} has not ended: {why}", hint);
    }

    private Motion MotionOf(LostShare share) =>
        new(
            $"share-{share.Name}-{share.Key.ToString()[2..10]}-{share.Node.Cluster}-{share.Node.Index}",
            $"the share of '{share.Name}' for node {share.Node}",
            () =>
                [
                    .. (string[])["hsm", "replace", $"{share.Key}", "--node", $"{share.Node}"],
                    .. (string[])["--device", $"{share.Device}", "--replaces", $"{share.Replaces}"],
                    .. (string[])["--admins", FolderPolicy.In(turn.Folder)[^1].Path],
                ],
            file =>
                file.Request.Request is RepairShareRequest { Policies: null } repair
                && repair.Policy == admins!.Hash()
                && new LostShare(share.Name, repair.Key, repair.Node, repair.Device, repair.Replaces) == share
        );
}
