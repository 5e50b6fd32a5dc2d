using System.Text.Json.Nodes;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// Makes the new nodes' shared keys whole. It goes by what the holders say, and notes nothing, so it can be stopped anywhere. A key that
/// can't be mended doesn't hold up the others.
/// </summary>
internal sealed class KeyMending(Turn turn, ClusterSurvey cluster, Agenda agenda, ShareRepairs repairs, KeyRefreshes refreshes)
{
    private const string RestoreAcrossSites =
        "have the other sites start their holders; if those are lost too, replace them, and restore the key with 'vaultgrid key restore'";

    private readonly Dictionary<Hash256, CommandEndedException> _problems = [];

    private string BringBackup => $"put the files of its backup into {turn.Home[Places.OwnDirectory.Kit]}";

    public async Task RunAsync()
    {
        var open = (await KeySurvey.ReadAllAsync(turn.Run, cluster)).Select(key => key.Status.Key).ToList();
        for (var before = open.Count + 1; open.Count > 0 && open.Count < before; )
        {
            before = open.Count;
            try
            {
                await turn.PatientlyAsync(() => PassAsync(open));
            }
            catch (CommandEndedException waiting) when (Turn.Passes(waiting))
            {
                // Each key's reason is kept. With many keys, patience begins anew as long as some get done.
            }
        }
    }

    /// <summary>Says how each key stands, and ends the command unless all are whole.</summary>
    public async Task ReportAsync()
    {
        var keys = await KeySurvey.ReadAllAsync(turn.Run, cluster);
        var problems = keys.Where(key => !key.IsWhole).Select(key => (key.Status.KeyId, Why: ProblemOf(key))).ToList();
        foreach (var (name, why) in problems.Skip(1))
            turn.Did($"warning: '{name}' is not as safe as before: {why.Message}");
        if (problems is [var (first, problem), ..])
            throw new CommandEndedException(
                problem.Exit,
                problem.Code,
                $"'{first}' is not as safe as before: {problem.Message}",
                $"{problem.Hint ?? "mend what 'vaultgrid doctor' finds"}; then run this again"
            );
        var safety = await KeySafetyText.AskAsync(turn.Run.Grid, turn.Run.Cancellation).OrEnd();
        CheckNoneIsMissing(safety.ExceptBy(keys.Select(key => key.Status.Key), key => key.Key));
        foreach (var key in keys.Select(key => key.Status))
        {
            (turn.Said.Json["keys"] ??= new JsonArray()).AsArray().Add(HsmText.Json(key));
            var holders = key.Holders.Where(share => share.State == "held").Select(share => share.Node);
            var spare = safety.Find(each => each.Key == key.Key) is { } judged ? $"; {judged.HoldersSummary}" : "";
            turn.Said.Line($"key {key.KeyId}: version {key.Version} on {string.Join(", ", holders)}{spare}");
        }
    }

    private static CommandEndedException Problem(RefusalCode code, string what, string? hint) =>
        new(ExitCode.Refused, code.Name(), what, hint);

    // After the loss of the database, the grid lists no key of which too few holders are left. Only a survivor still speaks of it.
    private void CheckNoneIsMissing(IEnumerable<KeySafetyStatus> unsurveyed)
    {
        var missing = unsurveyed.Where(key => key is { Custody: "shared", State: KeySafetyStates.Missing });
        if (missing.FirstOrDefault(key => key.Clusters.Contains(cluster.Cluster)) is { } key)
            throw Problem(RefusalCode.KeyUnknown, $"'{key.Name}' is {key.HoldersSummary}", $"{BringBackup}; then run this again");
    }

    private async Task PassAsync(List<Hash256> open)
    {
        CommandEndedException? waiting = null;
        foreach (var key in open.ToList())
        {
            try
            {
                await MendAsync(key);
                _ = (_problems.Remove(key), open.Remove(key));
            }
            catch (CommandEndedException ended)
            {
                _problems[key] = ended;
                if (Turn.Passes(ended))
                    waiting ??= ended;
                else
                    _ = open.Remove(key);
            }
        }

        if (waiting is not null)
            throw waiting;
    }

    private async Task MendAsync(Hash256 hash)
    {
        var key = await ReadAsync();
        if (key.IsWhole || !key.CanBeRepaired)
            return;
        if (key.Lost.Count > 0)
        {
            await repairs.ReplaceDevicesAsync(agenda, key);
            key = await ReadAsync();
        }

        if (key.Lost.Count > 0)
            return;
        await repairs.CompleteAsync(key);
        if (key.NeedsRestore)
            return;
        if (key is { NeedsRefresh: true, CanVote: true })
            await refreshes.RunAsync(agenda, key);
        key = await ReadAsync();
        if (!key.IsWhole && (key.CanVote || !key.NeedsRefresh))
            throw Problem(RefusalCode.StateStale, key.Unverified?.Detail ?? "not all holders have the newest version yet", null);

        Task<KeySurvey> ReadAsync() => KeySurvey.ReadAsync(turn.Run, cluster, hash);
    }

    // The holders still have their shares, so it isn't too late for a backup.
    private string HowToRestore(KeySurvey key) =>
        key.IsAcrossSites
            ? "restore it with 'vaultgrid key restore', which the sites have to approve"
            : $"{BringBackup}, or make them there with 'vaultgrid key backup {key.Status.KeyId}'";

    private CommandEndedException ProblemOf(KeySurvey key)
    {
        var (status, silent) = (key.Status, string.Join(", ", key.Silent));
        var startThem = $"start node {silent}, or replace it too, with a new folder";
        if (key.CanBeRepaired && status.Binding is { CanEnd: false } endless)
            return Problem(RefusalCode.StateConflict, $"it is {BindingText.Cause(endless)}", key.CanVote ? HowToRestore(key) : startThem);
        if (refreshes.NeedsRequest(key))
            return Problem(
                RefusalCode.ApprovalQuorum,
                "the lost share counts until a refresh, which the sites have to approve",
                $"write the request with 'vaultgrid hsm refresh {status.Key}', and have it approved and executed"
            );
        if (key is { CanBeRepaired: true, Lost: [], Status.Binding: { } binding })
            return Problem(RefusalCode.GridUnavailable, $"it is {BindingText.Cause(binding)}", BindingText.WayOut(binding));
        if (_problems.TryGetValue(status.Key, out var failure))
            return failure;
        if (!key.CanBeRepaired)
            return Problem(
                RefusalCode.GridUnavailable,
                key.Left > status.Faulty ? key.Unverified!.Detail : $"it takes {status.Faulty + 1} shares, and {key.Left} are there",
                key.IsAcrossSites ? RestoreAcrossSites
                    : key.CanVote ? BringBackup
                    : startThem
            );
        if (key.Lost is [var lost, ..])
            return Problem(
                RefusalCode.ApprovalQuorum,
                $"other sites have to approve the new device key of node {lost.Node}",
                $"write the request with 'vaultgrid hsm replace {lost.Key} --node {lost.Node}', and have it approved by all, and executed"
            );
        return key is { NeedsRefresh: true, CanVote: false }
            ? Problem(RefusalCode.GridUnavailable, $"the lost share counts until a refresh, which needs node {silent}", startThem)
            : Problem(RefusalCode.StateStale, key.Unverified?.Detail ?? $"node {string.Join(", ", key.Lacking)} has no share", null);
    }
}
