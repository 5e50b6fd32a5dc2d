using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// The refreshes that void lost shares. The approval of a new device covers one. If that gets stuck and its holders withdraw from it, only
/// a request of its own gives the key another.
/// </summary>
internal sealed class KeyRefreshes(Turn turn, IReadOnlyList<PlannedRefresh> planned, KeyPolicy? admins)
{
    private readonly HashSet<PlannedRefresh> _refused = [];

    public IEnumerable<Motion> Motions => planned.Select(MotionOf);

    /// <summary>True where the holders have refused this run's last try.</summary>
    public bool NeedsRequest(KeySurvey key) => key is { NeedsRefresh: true, Status.Binding: null } && _refused.Contains(key.Refresh);

    public async Task RunAsync(Agenda agenda, KeySurvey key)
    {
        _ = _refused.Remove(key.Refresh);
        await (planned.Contains(key.Refresh) ? ExecuteAsync(agenda, key.Refresh) : WithoutRequestAsync(key.Refresh));
        turn.Did($"refreshed '{key.Status.KeyId}'");
    }

    private async Task WithoutRequestAsync(PlannedRefresh refresh)
    {
        var held = await turn.Run.Grid.SharedKeys.RefreshAsync(refresh.Key, turn.Run.Cancellation);
        if (held.Is(out var ceremony, out _) && ceremony.Refusal?.Code == RefusalCode.StateConflict.Name())
            _ = _refused.Add(refresh);
        ShareRepairs.CheckDone(held, "the refresh");
    }

    private async Task ExecuteAsync(Agenda agenda, PlannedRefresh refresh)
    {
        var motion = MotionOf(refresh);
        try
        {
            await agenda.UseAsync(motion, (_, approved) => turn.Run.CallAsync(["request", "execute", .. approved]));
        }
        catch (CommandEndedException refused) when (refused.Code == RefusalCode.StateConflict.Name())
        {
            agenda.Discard(motion);
            _ = _refused.Add(refresh);
            throw;
        }
    }

    private Motion MotionOf(PlannedRefresh refresh) =>
        new(
            $"refresh-{refresh.Name}-{refresh.Key.ToString()[2..10]}",
            $"the refresh of '{refresh.Name}'",
            () => ["hsm", "refresh", $"{refresh.Key}", "--admins", FolderPolicy.In(turn.Folder)[^1].Path],
            file =>
                file.Request.Request is RefreshKeyRequest { Policies: null } asked
                && asked.Policy == admins!.Hash()
                && new PlannedRefresh(refresh.Name, asked.Key, asked.Replaces) == refresh
        );
}
