using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Ca;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Domains;

/// <summary>A Domain for people and as JSON, read from its document.</summary>
internal static class DomainText
{
    public static Report Report(Domain domain, string? line = null)
    {
        var report = new Report(Json(domain));
        if (line is not null)
            report.Line(line);
        var (keys, body) = (domain.Keys, domain.Trust.Body);
        report
            .Field("Domain", keys.Id)
            .Field("revision", keys.Revision.ToString(CultureInfo.InvariantCulture))
            .Field("lineage", $"{body.Id}, Trust number {body.Number}")
            .Field("Trust", keys.Trust)
            .Field("owner", keys.Owner.Length == 0 ? "nobody" : keys.Owner)
            .Field(
                "master keys",
                string.Join(", ", keys.Masters.Select(master => $"{MasterKeyKinds.Name(master.Kind)} version {master.Version}"))
            )
            .Field("nodes", string.Join(", ", body.Hsms.Select(hsm => hsm.Signatory.Identity)))
            .Field("sealed by", $"{domain.Seal.Signatory} at {UtcTime.Format(domain.Seal.Time)}");
        foreach (var user in keys.Users?.All ?? [])
            report.Field("user", $"{user.Key} {ClaimOption.Text(user.Operations)}");
        return report;
    }

    /// <summary>The same after its document was written to a file, if one is named.</summary>
    public static Report Saved(Domain domain, string? file)
    {
        if (file is null)
            return Report(domain);
        DomainInput.Write(file, domain);
        return Report(domain, $"wrote {file}");
    }

    public static JsonObject Json(Domain domain)
    {
        var (keys, body) = (domain.Keys, domain.Trust.Body);
        return new JsonObject
        {
            ["domain"] = keys.Id.ToString(),
            ["revision"] = keys.Revision,
            ["chain"] = body.Id.ToString(),
            ["trust"] = keys.Trust.ToString(),
            ["trustNumber"] = body.Number,
            ["owner"] = keys.Owner,
            ["keys"] = keys.Hash.ToString(),
            ["masterKeys"] = new JsonArray([
                .. keys.Masters.Select(master =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["version"] = master.Version,
                            ["kind"] = MasterKeyKinds.Name(master.Kind),
                            ["publicKey"] = Hex.Encode(master.Public.Span),
                        }
                ),
            ]),
            ["hsms"] = new JsonArray([.. body.Hsms.Select(hsm => (JsonNode)hsm.Signatory.Identity)]),
            ["users"] = keys.Users is { } users ? new JsonArray([.. users.All.Select(Json)]) : null,
        };
    }

    public static JsonNode Json(DomainStatus status) =>
        JsonSerializer.SerializeToNode(status with { Document = null }, VaultGridJson.Answers.DomainStatus)!;

    private static JsonObject Json(DomainUser user) =>
        new() { ["key"] = user.Key.ToString(), ["operations"] = ClaimOption.Text(user.Operations) };
}
