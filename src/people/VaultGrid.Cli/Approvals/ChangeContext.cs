using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Approvals;

/// <summary>What the terminal shows of a filed change beside its own bytes, as its page does.</summary>
internal static class ChangeContext
{
    public static async Task AddAsync(Invocation run, Report report, PendingRequest request, KeyCheck check)
    {
        if (request.File.Request.Request is not ChangePolicyRequest change)
            return;
        foreach (var warning in check.IsVerified ? check.Warnings : ["it was not checked against the key's policy in force"])
            report.Field("warning", warning);
        try
        {
            if (check.LiftedKey is { } key)
                await LiftContext.AddAsync(run, report, change.Cluster, key);
        }
        catch (CommandEndedException untold)
        {
            report.Field("warning", $"the grid doesn't tell what will leave: {untold.Message}");
        }
    }

    /// <summary>Says which of a change's removals act. Other requests' approvals count for those too.</summary>
    public static async Task<Report> AddRemovalsAsync(Invocation run, Report report, PendingRequest request)
    {
        if (request.File.Request.Request is not ChangePolicyRequest { Removes: not [] } change)
            return report;
        var told = await KnownFreezes.FollowAsync(run, change.Cluster, change.Key, policy: default);
        foreach (var removal in (told?.Removals ?? []).Where(removal => change.Removes.Any(mark => mark.Payee == removal.Payee)))
            report.Field("removed", KnownFreezes.Describe(removal));
        return report;
    }
}
