using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Events;

/// <summary>An event as a row, or as the JSON of REST.</summary>
internal static class EventText
{
    public static IReadOnlyList<string> Headings { get; } = ["time", "type", "subject", "cursor"];

    public static string[] Row(GridEvent news) => [UtcTime.Format(news.Timestamp), news.Type, SubjectOf(news), news.Cursor];

    public static JsonNode Json(GridEvent news)
    {
        var json = JsonSerializer.SerializeToNode(news, VaultGridJson.Answers.GridEvent)!;

        // An event has no signatures, unless a relay has put some in.
        if (news.Data.Request is { } request)
            json["data"]!["request"] = StatusText.Json(request, null);
        return json;
    }

    private static string SubjectOf(GridEvent news) =>
        news.Data switch
        {
            { Payment: { } payment } => $"{payment.Account} {payment.Id}: {payment.Amount} {payment.Asset}",
            { Deposit: { } deposit } => $"{deposit.Account} {deposit.Reference ?? deposit.Address}: {deposit.Amount} {deposit.Asset}",
            { Request: { } request } => $"{request.Action} {request.RequestId}",
            { Reconciliation: { } books } => $"{books.Account} {books.Number}: {Wallets.ReconciliationText.StateOf(books)}",
            { Alarm: { } alarm } => $"{news.Account ?? alarm.Chain ?? alarm.Kind}: {alarm.Detail}",
            { Expiry: { } expiry } => expiry.Summary,
            { Key: { } key } when news.Type is EventTypes.KeyFrozen or EventTypes.KeyUnfrozen =>
                $"{key.Name}: {string.Join("; ", key.Freezes?.Select(Keys.KnownFreezes.Describe) ?? ["no freeze is left"])}",
            { Key: { } key } => $"{key.Name}: {key.HoldersSummary}; {key.BackupSummary}",
            _ => news.Account ?? "-",
        };
}
