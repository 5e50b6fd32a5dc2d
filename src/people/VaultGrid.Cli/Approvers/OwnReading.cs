using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Backups;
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
        var check = pending.TakesApprovals ? await KeyCheck.OfAsync(run, request, file.Document) : new KeyCheck(IsVerified: false);
        context = view.Context with { InForce = [.. view.Context.InForce, .. check.Policies.Select(policy => policy.ToUtf8())] };
        try
        {
            RestorePins.Check(run, file);
            return Reading(RequestText.Subject(file, context), isRead: true);
        }
        catch (CommandEndedException unread) when (unread.Exit == ExitCode.Refused)
        {
            return Reading([Warning(unread.Message)], isRead: false);
        }

        RequestReading Reading(List<SummaryLine> lines, bool isRead)
        {
            var reading = RequestReading.Of(
                file.Request,
                file.Document,
                context,
                [.. lines, .. view.Warnings, .. check.Warnings.Select(Warning)],
                isRead
            );
            return reading with
            {
                ComparedBy = view.ComparedBy,
                SigningKey = (request as SignRequest)?.ExistingKey()?.ToString(),
                LiftedKey = check.LiftedKey,

                // The grid could call a request closed just to be spared the checks.
                IsApprovable = isRead && check.IsVerified,
            };
        }
    }

    private static SummaryLine Warning(string text) => new(SummaryLine.WarningLabel, text);
}
