using VaultGrid.Cli.Grids;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Backups;

/// <summary>Keeps shared keys' newest policies beside their backups. That takes no administrator, and opens nothing.</summary>
internal static class RecoveryUpkeep
{
    /// <summary>The backups in this user's <c>recovery</c>: in the working directory, or beside the pins.</summary>
    public static IEnumerable<SharedBackup> AtHand(Invocation run) =>
        new[] { "", Path.GetDirectoryName(GridSettings.Of(run).Pins) ?? "" }
            .Select(home => Path.Combine(home, OwnDirectory.Kit))
            .DistinctBy(Path.GetFullPath)
            .SelectMany(In);

    public static IEnumerable<SharedBackup> In(string directory) => SharedBackup.In(directory).Where(backup => backup.Evidence is not null);

    /// <summary>For a command that has done its own work, and doesn't fail by this.</summary>
    /// <param name="run">The command.</param>
    /// <param name="key">The key that has changed; null for all.</param>
    public static Task FollowAsync(Invocation run, Hash256? key) => OrWarnAsync(run, async () =>
        {
            // One key's trouble must not leave the others behind.
            foreach (var backup in AtHand(run).Where(backup => (key ?? backup.Version.Key) == backup.Version.Key))
                await OrWarnAsync(run, () => UpdateAndTellAsync(run, backup));
        });

    /// <summary>False where there is nothing new, as for a key that the grid no longer has.</summary>
    public static async Task<bool> UpdateAsync(Invocation run, SharedBackup backup)
    {
        var told = await run.Grid.SharedKeys.GetAsync(backup.Version.Key, run.Cancellation);
        if (told.Refusal?.Code == RefusalCode.KeyUnknown || told.OrEnd().State != "in-use")
            return false;

        // Approvals alone don't show that a change took effect. With pins the holders state it.
        var inForce = (await NamedKey.VerifyAsync(run, told.Value)).Policy.Hash();
        var shown = await run.Grid.SharedKeys.GetEvidenceAsync(backup.Version.Key, run.Cancellation).OrEnd();
        var stated = ToldKey.EvidenceOf(shown).UpTo(inForce)
            ?? throw CommandEndedException.Unverified($"the grid's history of '{backup.Policy!.KeyId}' lacks the policy in force");
        return LaterPolicies.Write(backup, stated, ToldKey.VoucherOf(shown));
    }

    private static async Task UpdateAndTellAsync(Invocation run, SharedBackup backup)
    {
        if (await UpdateAsync(run, backup))
            run.Screen.Progress($"note: {LaterPolicies.PathOf(backup)} has the new policy: add it to the other copies of the backup");
    }

    private static async Task OrWarnAsync(Invocation run, Func<Task> update)
    {
        try
        {
            await update();
        }
        catch (Exception failed) when (failed is CommandEndedException or IOException or UnauthorizedAccessException)
        {
            run.Screen.Progress(
                $"warning: '{OwnDirectory.Kit}' may lack a new policy, so run 'vaultgrid key backup update': {failed.Message}"
            );
        }
    }
}
