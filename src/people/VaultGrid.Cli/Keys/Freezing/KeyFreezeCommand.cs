using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Keys;

/// <summary>Freezes at once. It asks nothing but the key's passphrase: whoever types it is in a hurry.</summary>
internal sealed class KeyFreezeCommand()
    : ExistingKeyVerb(
        "freeze",
        "Stop a key's signatures, or one client's, until its quorum lifts that; one administrator is enough",
        """
        vaultgrid key freeze funds --reason 'unknown payments' --admin-cert admin-1.pem --admin-key admin-1.key
        vaultgrid key freeze funds --client payouts --reason 'its host was broken into' --admin-cert admin-1.pem --admin-key admin-1.key
        """,
        only: null
    )
{
    private readonly Option<string> _reason = Inputs.Required("--reason TEXT", "Why, for the other administrators and the audit log");
    private readonly Option<string?> _client = Inputs.Optional("--client NAME", "Freeze only this client's permits");
    private readonly AdminKeyOptions _admin = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        using var sitting = new Sitting(run, _admin);
        var located = await Key.LocateWithPolicyAsync(run, "freeze");
        var key = await KeyFreezing.FindAsync(run, located);
        var draft = KeyFreeze.Draft(key.Key, key.Policy, PlainText.Tidy(run.Get(_reason)), run.Get(_client)).OrEnd();
        var freeze = run.IsGiven(_admin.Signature) ? TakeIn(run, draft) : Approver.Freeze(draft, sitting.Signer, sitting.Key).OrEnd();
        return ReportOf(key, freeze, await KeyFreezing.SendAsync(run, located.Cluster, key, freeze));
    }

    private KeyFreeze TakeIn(Invocation run, KeyFreeze draft)
    {
        var (certificate, signature) = _admin.TakeIn(run, draft.Statement(), $"this key, the mark '{draft.Mark}' and this reason");
        return draft with { Certificate = certificate.Der, Signature = signature };
    }

    private static Report ReportOf(NamedKey key, KeyFreeze freeze, FreezeReceipts receipts)
    {
        var (name, client) = (key.Policy.KeyId, freeze.Mark.Client);
        var json = new JsonObject
        {
            ["key"] = key.Key.ToString(),
            ["client"] = client,
            ["receipts"] = new JsonArray([.. receipts.Confirmed.Select(node => (JsonNode)node.ToString())]),
            ["unconfirmed"] = new JsonArray([
                .. receipts.Unconfirmed.Select(one => new JsonObject { ["node"] = one.Node.ToString(), ["reason"] = one.Reason }),
            ]),
            ["stopsSigning"] = receipts.StopsSigning,
        };
        var report = new Report(json) { Exit = receipts.StopsSigning ? ExitCode.Done : ExitCode.Unconfirmed }
            .Line(client is null ? $"'{name}' is frozen" : $"client '{client}' is frozen for '{name}'")
            .Field("receipts", receipts.Confirmed is [] ? "none" : string.Join(", ", receipts.Confirmed));
        foreach (var holder in receipts.Unconfirmed)
            report.Field("no receipt", $"{holder.Node}: {holder.Reason}");
        report.Line(receipts.Summary);
        if (receipts.Unconfirmed is not [])
            report.Line("the silo brings the freeze to those holders when they answer: run this again then, for their receipts");
        return report.Line($"the quorum lifts it: 'vaultgrid key unfreeze {name}{(client is null ? "" : $" --client {client}")}'");
    }
}
