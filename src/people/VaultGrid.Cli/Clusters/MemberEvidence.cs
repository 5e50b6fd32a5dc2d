using VaultGrid.Client;
using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Clusters;

/// <summary>Tells operators which members of a record meet its demand. This is advice: the enclaves check for themselves.</summary>
internal static class MemberEvidence
{
    private static readonly TimeSpan Notice = TimeSpan.FromDays(7);

    /// <summary>Warns of each member that doesn't meet it, or soon won't.</summary>
    /// <returns>False if none does.</returns>
    public static async Task<bool> WarnAsync(Invocation run, MembershipRecord record)
    {
        if (record.Tee is not { IsEmpty: false } demand)
            return true;
        var members = record.Members();
        var answers = await Task.WhenAll(
            members.Select(node => NodeAttestation.AskAsync(run.Grid, node, record.DeviceOf(node)!.Value, run.Cancellation))
        );
        var isMet = false;
        foreach (var (node, answer) in members.Zip(answers))
        {
            if (!answer.Is(out var said, out var refusal))
            {
                Warn($"node {node} shows no evidence: {refusal.Detail}");
            }
            else if (demand.Judge(said, run.Now) is { Fault: { } fault } unmet)
            {
                var cause = fault is TeeFault.Missing or TeeFault.Expired ? "lacks current collateral" : "doesn't meet the demand";
                Warn($"node {node} {cause}, so it gets no keys or shares: {unmet.Detail}");
            }
            else
            {
                isMet = true;
                if (demand.Judge(said, run.Now + Notice) is { Fault: TeeFault.Expired } soon)
                    Warn($"the collateral of node {node} expires within {Notice.Days} days: {soon.Detail}");
            }
        }

        return isMet;

        void Warn(string text) => run.Screen.Progress($"warning: {text}");
    }
}
