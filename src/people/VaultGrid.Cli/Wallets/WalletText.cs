using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>Accounts and payments for people. Addresses are always whole.</summary>
internal static class WalletText
{
    public static JsonNode Json(WalletAccountStatus account) =>
        JsonSerializer.SerializeToNode(account, VaultGridJson.Answers.WalletAccountStatus)!;

    public static JsonNode Json(PaymentStatus payment) => JsonSerializer.SerializeToNode(payment, VaultGridJson.Answers.PaymentStatus)!;

    public static string KeyOf(WalletAccountStatus account) =>
        account.KeyId is { } key ? $"{string.Join(',', account.Clusters)}/{key}" : "the user's own";

    public static string PayeeOf(PaymentStatus payment) => payment.Payee is { } name ? $"{payment.To} ({name})" : payment.To;

    public static string StateOf(PaymentStatus payment) =>
        payment.State
        + (payment.Block is { } block ? $" in block {block.Number}" : "")
        + (payment.StoppedBy is { } by ? $", stopped by {by}" : "")
        + (payment.Detail is { } detail ? $": {detail}" : "");

    public static Report Report(WalletAccountStatus account, ExitCode exit = ExitCode.Done)
    {
        var report = new Report(Json(account)) { Exit = exit }
            .Field("account", account.Name)
            .Field("chain", account.Chain)
            .Field("address", account.Address)
            .Field("key", account.KeyId is null ? KeyOf(account) : $"{KeyOf(account)} at {account.Path}");
        if (account.UsedElsewhere is true)
            report.Field("used", "also elsewhere: strangers hold no order back");
        if (account.StrangerAlarm is { } held)
            report.Field("alarm", held);
        if (account.StandstillAlarm is { } standstill)
            report.Field("alarm", standstill);
        return account.Alarm is { } alarm ? report.Field("alarm", alarm) : report;
    }

    public static Report Report(PaymentStatus payment, ExitCode exit = ExitCode.Done)
    {
        var report = new Report(Json(payment)) { Exit = exit }
            .Field("payment", $"{payment.Id} of {payment.Account}")
            .Field("state", StateOf(payment))
            .Field("amount", $"{payment.Amount} {payment.Asset}")
            .Field("to", PayeeOf(payment))
            .Field("fee", FeeOf(payment))
            .Field("purpose", payment.Purpose);
        foreach (var effect in PaymentStates.IsEnd(payment.State) ? [] : payment.Effects)
            report.Field("does", effect);
        foreach (var move in payment.Moves ?? [])
            report.Field("moved", $"{move.Amount} {move.Asset} {(move.Incoming ? "from" : "to")} {move.Party}");
        foreach (var lost in payment.LostEnds ?? [])
            report.Field("lost", $"it was {lost.State} in block {lost.Block.Number}, which the chain lost");
        foreach (var warning in payment.Warnings)
            report.Field("warning", warning);
        if (payment.Nonce is { } nonce)
            report.Field("nonce", nonce);
        if (payment.Batch is { } batch)
            report.Field("batch", batch);
        if (payment.RequestId is { } request)
            report.Field("request", request);
        if (payment.Hash is { } hash)
            report.Field("hash", payment.Transactions.Any(one => one.Hash == hash && one.Cancels) ? $"{hash} (the cancellation)" : hash);
        foreach (var other in payment.Transactions.Where(one => one.Hash is not null && one.Hash != payment.Hash))
            report.Field("in place of", other.Hash);
        return report;
    }

    public static string FeeOf(PaymentStatus payment) =>
        payment switch
        {
            { Fee: { } fee } => $"{fee} {payment.Coin}",
            { State: PaymentStates.Dropped, Hash: null } => "none",
            _ => $"at most {payment.Transactions[^1].MaxFee} {payment.Coin}, up to {payment.FeeCeiling} if it is sped up",
        };
}
