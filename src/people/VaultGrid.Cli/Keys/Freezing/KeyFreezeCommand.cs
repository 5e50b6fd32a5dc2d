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
        "Stop a key's signatures, or a client's, until the key's quorum lifts that; one administrator is enough",
        """
        vaultgrid key freeze funds --reason 'unknown payments' --admin-cert admin-1.pem --admin-key admin-1.key
        vaultgrid key freeze funds --client payouts --reason 'its host was broken into' --admin-cert admin-1.pem --admin-key admin-1.key
        """,
        only: null
    )
{
    private readonly Option<string> _reason = Inputs.Required("--reason TEXT", "Why, for the other administrators and the audit log");
    private readonly Option<string?> _client = Inputs.Optional("--client NAME", "Freeze only this client's permits");
    private readonly Option<ulong?> _round = Inputs.Optional<ulong?>(
        "--round N",
        "With --signature: the round that was signed, in Unix seconds"
    );
    private readonly AdminKeyOptions _admin = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        using var sitting = new Sitting(run, _admin);

        // Before the lookup, which goes on after a failure: a token counts wrong PINs.
        _ = run.Identity;
        var (key, receipts) = await KeyFreezing.FreezeAsync(run, Key.Reference(run), sitting.Certificate, VerifyAsync, Sign);
        return ReportOf(key, run.Get(_client), receipts);

        async Task<NamedKey> VerifyAsync() => await KeyFreezing.FindAsync(run, await Key.LocateWithPolicyAsync(run, "freeze"));

        KeyFreeze Sign(KeyToFreeze found)
        {
            var draft = KeyFreeze.Draft(found.Key, found.Policy, PlainText.Tidy(run.Get(_reason)), run.Get(_client)).OrEnd();
            return run.IsGiven(_admin.Signature)
                ? TakeIn(run, draft with { Mark = draft.Mark with { Round = run.Get(_round) ?? draft.Mark.Round } })
                : Approver.Freeze(found.Date(run, draft, run.Now), sitting.Signer, sitting.Key).OrEnd();
        }
    }

    private KeyFreeze TakeIn(Invocation run, KeyFreeze draft)
    {
        var (certificate, signature) = _admin.TakeIn(run, draft.Statement(), $"this key, the mark '{draft.Mark}' and this reason");
        return draft with { Certificate = certificate.Der, Signature = signature };
    }

    private static Report ReportOf(KeyToFreeze key, string? client, FreezeReceipts receipts)
    {
        var name = key.Policy.KeyId;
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
        var state = receipts.OthersAreTooFew ? "is frozen" : "is not yet safely frozen";
        var report = new Report(json) { Exit = receipts.OthersAreTooFew ? ExitCode.Done : ExitCode.Unconfirmed }
            .Line(client is null ? $"'{name}' {state}" : $"client '{client}' {state} for '{name}'")
            .Field("receipts", receipts.Confirmed is [] ? "none" : string.Join(", ", receipts.Confirmed));
        foreach (var holder in receipts.Unconfirmed)
            report.Field("no receipt", $"{holder.Node}: {holder.Reason}");
        report.Line(key.IsHearsay ? KeyFreezing.Unproved : receipts.Summary);
        if (!receipts.StopsSigning)
            report.Line("the silo brings the freeze to holders when they answer: run this again then, for their receipts");
        return report.Line($"the quorum lifts it: 'vaultgrid key unfreeze {name}{(client is null ? "" : $" --client {client}")}'");
    }
}
