using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>Reads a request for the page as <c>approve</c> does for the terminal, and has enclaves state the policy of its key.</summary>
internal static class OwnReading
{
    public static async Task<RequestReading> OfAsync(Invocation run, PendingRequest pending)
    {
        var file = pending.File;
        var request = file.Request.Request;
        var context = await RequestView.AskAsync(run, request, pending.Status!);
        var view = new RequestView(context) { Warnings = PinnedSites.Warnings(run, request) }.WithComparisons(run, file.Request);
        var isVerified = false;
        if (pending.TakesApprovals)
            (view, isVerified) = await WithKeyAsync(run, request, view);
        if (pending.TakesApprovals && request is ChangePolicyRequest change)
            view = view with { Warnings = [.. view.Warnings, .. (await OpenChanges.WarningsAsync(run, change)).Select(Warning)] };
        try
        {
            RestorePins.Check(run, file);
            return Reading(RequestText.Subject(file, view.Context), isRead: true);
        }
        catch (CommandEndedException unread) when (unread.Exit == ExitCode.Refused)
        {
            return Reading([Warning(unread.Message)], isRead: false);
        }

        RequestReading Reading(List<SummaryLine> lines, bool isRead) =>
            RequestReading.Of(file.Request, file.Document, view.Context, [.. lines, .. view.Warnings], isRead) with
            {
                ComparedBy = view.ComparedBy,
                SigningKey = (request as SignRequest)?.ExistingKey()?.ToString(),

                // The grid could call a request closed just to be spared the checks.
                IsApprovable = isRead && isVerified,
            };
    }

    // Repairs and restores are approved just when their key's holders can't answer, so those aren't asked.
    private static async Task<(RequestView View, bool IsVerified)> WithKeyAsync(Invocation run, Request request, RequestView view)
    {
        if (request is not (SignRequest or ChangePolicyRequest))
            return (view, true);
        try
        {
            var key = await AdministeredKeys.FindAsync(run, request.ExistingKey()!.Value, request.Cluster);
            var context = view.Context with { InForce = [.. view.Context.InForce, key.Policy.ToUtf8()] };
            return key.Policy.Governs(request)
                ? (view with { Context = context }, true)
                : Warned(
                    $"it was not written for the policy that '{key.Policy.KeyId}' has now, so it can't be approved, and its names may be false"
                );
        }
        catch (CommandEndedException unverified)
        {
            return Warned($"it can't be approved until its key and names have been checked against your pins ({unverified.Code})");
        }

        (RequestView, bool) Warned(string text) => (view with { Warnings = [.. view.Warnings, Warning(text)] }, false);
    }

    private static SummaryLine Warning(string text) => new(SummaryLine.WarningLabel, text);
}
