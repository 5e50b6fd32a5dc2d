using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Ca;

/// <summary>The answer of commands that write revocation lists.</summary>
internal static class Lists
{
    public const string Publish =
        "it takes effect when the list is published: 'vaultgrid ca routine DIR --out PARCEL' here, then 'vaultgrid grid routine PARCEL'";

    public static Report Report(Invocation run, IReadOnlyList<RevocationList> lists, GridAuthorities authorities)
    {
        foreach (var behind in authorities.PredecessorsBehind)
            run.Screen.Progress($"warning: the replaced CA {behind} wrote no new list: finish its rotation before its last one is overdue");
        var trusted = authorities.Trusted().OrEnd();
        var rows = trusted
            .Authorities.Select(authority => (Authority: authority, List: trusted.ListOf(authority)))
            .Where(pair => pair.List is not null && lists.Any(list => PublicBytes.Equal(list.Der.Span, pair.List.Der.Span)))
            .Select(pair => (pair.Authority.Identity.Uri, List: pair.List!))
            .ToList();
        var json = new JsonArray([
            .. rows.Select(row =>
                (JsonNode)
                    new JsonObject
                    {
                        ["issuer"] = row.Uri,
                        ["number"] = row.List.Number,
                        ["revoked"] = row.List.Revoked.Count,
                        ["nearlyFull"] = row.List.IsNearlyFull,
                        ["nextUpdate"] = UtcTime.Format(row.List.NextUpdate),
                    }
            ),
        ]);
        var report = new Report(new JsonObject { ["lists"] = json }).Table(
            ["CA", "list", "revoked", "due again"],
            rows.Select(row =>
                new[]
                {
                    row.Uri,
                    row.List.Number.ToString(CultureInfo.InvariantCulture),
                    row.List.Revoked.Count.ToString(CultureInfo.InvariantCulture),
                    UtcTime.Format(row.List.NextUpdate),
                }
            )
        );
        foreach (var row in rows.Where(row => row.List.IsNearlyFull))
            report.Line($"warning: the list of {row.Uri} is nearly full: have another CA take its place before it can't revoke any more");
        return report;
    }
}
