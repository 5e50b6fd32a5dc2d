using VaultGrid.Client;

namespace VaultGrid.Cli.Approvals;

/// <summary>
/// Has a request signed. A transaction of many inputs may take more signatures than several holders make in one call: it is asked for again
/// as long as there are more of them each time.
/// </summary>
internal static class PatientSigning
{
    public static async Task<RequestStatus> AskAsync(Invocation run, SigningOrder order, IReadOnlyList<RequestApproval> approvals)
    {
        var signed = 0;
        while (true)
        {
            var asked = await run.Grid.ExecuteApprovedAsync(order.Submission, approvals, run.Cancellation);
            if (
                asked.Refusal?.Code != RefusalCode.GridUnavailable
                || order.Request.Subject is not SigningSubject.Document { Account: not null }
            )
                return asked.OrEnd();
            var now = (await run.Grid.GetRequestAsync(order.Request.Id, run.Cancellation)).Is(out var status, out _)
                ? status.Signatures?.Count ?? 0
                : 0;
            if (now <= signed)
                return asked.OrEnd();
            signed = now;
            run.Screen.Progress($"{signed} inputs are signed");
        }
    }
}
