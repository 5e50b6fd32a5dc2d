using System.Text.Json.Nodes;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>What several of the device's commands answer.</summary>
internal static class DeviceText
{
    /// <summary>The same fields for people and as JSON; those without a value are left out for people.</summary>
    public static Report Fields(JsonObject json, ExitCode exit = ExitCode.Done) =>
        json.Where(field => field.Value is JsonValue)
            .Aggregate(new Report(json) { Exit = exit }, (report, field) => report.Field(field.Key, field.Value));

    public static Report Table(string name, IEnumerable<JsonObject> items, ExitCode exit = ExitCode.Done)
    {
        JsonObject[] rows = [.. items];
        var report = new Report(new JsonObject { [name] = new JsonArray(rows) }) { Exit = exit };
        return rows.Length == 0
            ? report.Line($"no {name}")
            : report.Table(
                [.. rows[0].Select(cell => cell.Key)],
                rows.Select(row => (IReadOnlyList<string>)[.. row.Select(cell => $"{cell.Value ?? "-"}")])
            );
    }

    public static Report Card(Card card) =>
        Fields(
            new()
            {
                [card.Kind] = card.Name,
                ["fingerprint"] = card.Fingerprint.ToString(),
                ["metered"] = (card as NodeCard)?.IsMetered,
            }
        );

    public static Report Proposal(Proposal proposal, string file) =>
        Fields(
            new()
            {
                ["proposal"] = file,
                ["instruction"] = proposal.Instruction.Hash.ToString(),
                ["approvals"] = proposal.Approvals.Count,
            }
        );

    public static JsonObject Key(UserDevice device, RemoteKey key) =>
        new()
        {
            ["key"] = key.View.Name,
            ["kind"] =
                !key.View.IsReady ? "unfinished"
                : key.View.IsShared ? $"{key.View.Algorithm.Name()} {key.Signers} of {key.View.Holders.Count}"
                : "bip32",
            ["nodes"] = string.Join(' ', key.Nodes.Select(node => node.Name)),
            ["approvers"] = Quorum(device.Home.ViewOf(key.Nodes[0].Identity.Id)!.Devices),
            ["rules"] = key.View.HasRules,
        };

    public static Report Accounts(UserDevice device, IEnumerable<AccountView> views) =>
        Table("accounts", views.Select(view => Account(device, view)));

    public static JsonObject Account(UserDevice device, AccountView view) =>
        new()
        {
            ["node"] = device.Nodes.First(node => node.Identity.Id == view.Target.Node).Name,
            ["approvers"] = Quorum(view.Devices),
            ["devices"] = Names(view.Devices.Members),
            ["account"] = view.Target.Account.ToString(),
        };

    public static string Names(IEnumerable<DeviceMember> members) =>
        string.Join(", ", members.Select(member => $"{member.Number} {member.Card.Name}"));

    public static JsonObject With(JsonObject json, ChainReceipt receipt, string? platform)
    {
        (json["hash"], json["stage"], json["block"], json["platform"]) = (
            receipt.Transaction,
            receipt.Stage,
            receipt.Block > 0 ? receipt.Block : null,
            platform
        );
        return json;
    }

    public static string Quorum(DeviceSet devices) => $"{devices.Quorum} of {devices.Members.Count}";

    public static IEnumerable<(string Label, string Value)> Members(DeviceSet devices) =>
        devices.Members.Select(member => ($"device {member.Number}", $"{member.Card.Name} {member.Card.Fingerprint}"));
}
