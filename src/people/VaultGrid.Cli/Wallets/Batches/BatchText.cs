using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>A batch for people. Addresses are always whole.</summary>
internal static class BatchText
{
    public static string StateOf(BatchStatus batch) =>
        $"{batch.State} ({string.Join(", ", batch.Payouts.CountBy(payout => payout.State).Select(some => $"{some.Value} {some.Key}"))})";

    public static Report Report(BatchStatus batch, ExitCode exit = ExitCode.Done, bool isPreview = false)
    {
        var report = new Report(JsonSerializer.SerializeToNode(batch, VaultGridJson.Answers.BatchStatus)!) { Exit = exit }
            .Table(["id", "state", "amount", "to"], batch.Payouts.Select(Row))
            .Field("batch", $"{batch.Id} of {batch.Account}")
            .Field("state", isPreview ? "a preview: nothing was ordered" : StateOf(batch));
        foreach (var total in batch.Totals)
            report.Field("total", $"{total.Amount} {total.Asset} in {total.Payouts} of the payouts");
        report.Field("fee ceiling", $"{batch.FeeCeiling} {batch.Coin}").Field("purpose", batch.Purpose);
        foreach (var warning in batch.Warnings)
            report.Field("warning", warning);
        if (isPreview)
            return report;
        foreach (var same in batch.Payouts.Where(payout => payout.Detail is not null).GroupBy(payout => payout.Detail))
            report.Field(same.Count() == 1 ? same.First().Id : $"{same.First().Id} and {same.Count() - 1} more", same.Key);
        return report.Field("request", batch.RequestId);
    }

    private static IReadOnlyList<string> Row(PayoutStatus payout) =>
        [payout.Id, payout.State, $"{payout.Amount} {payout.Asset}", payout.Payee is { } name ? $"{payout.To} ({name})" : payout.To];
}
