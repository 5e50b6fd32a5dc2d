using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Keys;

/// <summary>How safe each key is, as the grid judges it.</summary>
internal static class KeySafetyText
{
    private const int MaxRows = 20;

    /// <summary>All keys that the caller sees, their nodes asked now.</summary>
    public static Task<Outcome<List<KeySafetyStatus>>> AskAsync(IVaultGrid grid, CancellationToken cancellation) =>
        Listing.AllAsync(page => grid.ListKeySafetyAsync(page, cancellation), new KeySafetyQuery());

    /// <summary>Adds a table with the keys that are worst off first.</summary>
    public static async Task AddAsync(Invocation run, Report report)
    {
        if (!(await AskAsync(run.Grid, run.Cancellation)).Is(out var keys, out var refusal))
        {
            // Earlier grids have no such listing, and a caller without rights sees none.
            if (refusal.Code.IsRetriable())
                run.Screen.Progress($"warning: the grid didn't say how safe its keys are: {refusal.Detail}");
            return;
        }

        report.Json["keys"] = new JsonArray([
            .. keys.Select(key => JsonSerializer.SerializeToNode(key, VaultGridJson.Answers.KeySafetyStatus)),
        ]);
        if (keys is [])
            return;
        var worstFirst = keys.OrderBy(key => (key.State != KeySafetyStates.Missing, key.State == KeySafetyStates.Safe, key.Spare));
        report.Table(["key", "custody", "state", "can lose", "lacking", "backup"], worstFirst.Take(MaxRows).Select(Row));
        if (keys.Count > MaxRows)
            report.Line($"and {keys.Count - MaxRows} more keys, which --json lists");
        if (keys.Exists(key => (key.HoldersRemedy ?? key.BackupRemedy) is not null))
            report.Line("'vaultgrid doctor' says what to do about the keys");
    }

    /// <summary>The verdict on a key with a holder that is silent and still counts, as under expired lists. Otherwise null.</summary>
    public static KeySafetyStatus? ExplainSilence(SharedKeyStatus key, Outcome<List<KeySafetyStatus>> verdicts) =>
        verdicts.Is(out var all, out _)
            ? all.Find(one => one.Key == key.Key && one.HoldersRemedy is not null && one.Holders.Intersect(SilentOf(key)).Any())
            : null;

    /// <summary>Keeps anybody from taking such holders for lost.</summary>
    public static async Task WarnOfSilenceAsync(Invocation run, SharedKeyStatus key)
    {
        if (SilentOf(key).Any() && ExplainSilence(key, await AskAsync(run.Grid, run.Cancellation)) is { } verdict)
            run.Screen.Progress($"warning: '{key.KeyId}' {verdict.HoldersSummary}: {verdict.HoldersRemedy}");
    }

    private static IEnumerable<NodeId> SilentOf(SharedKeyStatus key) =>
        key.Holders.Where(holder => holder.State == "silent").Select(holder => holder.Node);

    private static string[] Row(KeySafetyStatus key) =>
        [
            key.Name,
            key.Custody,
            key.State,
            key.State == KeySafetyStates.Missing ? "-" : key.Spare.ToString(CultureInfo.InvariantCulture),
            key.Lacking is [] ? "-" : string.Join(',', key.Lacking),
            key.Backup,
        ];
}
