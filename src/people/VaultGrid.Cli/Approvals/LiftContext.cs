using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvals;

/// <summary>What the terminal shows of a lift: the freezes, and all that can still leave, as its page does.</summary>
internal static class LiftContext
{
    private const int MaxRead = 50;

    public static async Task AddAsync(Invocation run, Report report, ClusterId cluster, Hash256 key)
    {
        report.Line("-- what leaves after the lift, says the grid --");
        foreach (var freeze in (await run.Grid.GetFreezesAsync(cluster, key, run.Cancellation).OrEnd()).Items)
            report.Field("frozen", KnownFreezes.Describe(freeze));

        var open = await Listing
            .AllAsync(page => run.Grid.ListRequestsAsync(page, run.Cancellation), new RequestQuery { State = "open" })
            .OrEnd();
        var waiting = open.Where(listed => listed.Key == key && listed.Action == "sign")
            .OrderByDescending(listed => listed.Approvals)
            .ToList();
        foreach (var listed in waiting.Take(MaxRead))
            _ = await Inbox.AddAsync(run, report.Line($"{listed.RequestId}"), listed.RequestId);
        foreach (var listed in waiting.Skip(MaxRead))
            report.Line($"{listed.RequestId} (not read here)");
        report.Line($"waiting requests: {waiting.Count}; reject those that you doubt first");

        var asked = waiting.Select(listed => (RequestId?)listed.RequestId).ToHashSet();
        var payments = (await OpenPayments.OfKeyAsync(run, key)).FindAll(one => one.Hash is not null || !asked.Contains(one.RequestId));
        foreach (var payment in payments)
            report.Field($"{payment.Account} {payment.Id}", Describe(payment));
        report.Line($"other payments: {payments.Count}; stop those that you doubt first, by 'vaultgrid wallet stop ACCOUNT ID'");
        report.Line(OpenPayments.Limits);
    }

    private static string Describe(PaymentStatus payment) =>
        $"{payment.Amount} {payment.Asset} to {payment.To}, by {payment.Caller}: {payment.State}"
        + (payment.StoppedBy is { } by ? $", stopped by {by}" : "");
}
