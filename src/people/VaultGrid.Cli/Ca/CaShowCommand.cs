using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Ca;

internal sealed class CaShowCommand()
    : LeafCommand("show", "List the CAs, their revocation lists and what they certified", "vaultgrid ca show ca")
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<TimeSpan?> _expiring = Inputs.Span(
        "--expiring",
        "List only certificates that expire within this time, such as 60d, and were neither renewed nor revoked"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        using var authorities = CaDirectory.Open(run, _directory);
        var trusted = authorities.Trusted().OrEnd();
        var cas = trusted.Authorities.Select(ca => (Ca: ca, List: trusted.ListOf(ca), Ended: trusted.EndedSince(ca))).ToList();
        var issued = run.Get(_expiring) is { } within
            ?
            [
                .. authorities
                    .Issued.Where(entry => entry is { RevokedSince: null, IssuerEndedSince: null })
                    .OrderByDescending(entry => entry.NotAfter)
                    .DistinctBy(entry => entry.KeyFingerprint)
                    .Where(entry => entry.NotAfter <= run.Now + within)
                    .Reverse(),
            ]
            : authorities.Issued;
        var json = new JsonObject
        {
            ["root"] = Hex.Encode(authorities.Root.Thumbprint.Span),
            ["authorities"] = new JsonArray([
                .. cas.Select(entry =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["identity"] = entry.Ca.Identity.Uri,
                            ["notAfter"] = UtcTime.Format(entry.Ca.NotAfter),
                            ["list"] = entry.List?.Number,
                            ["nextUpdate"] = entry.List is { } list ? UtcTime.Format(list.NextUpdate) : null,
                            ["ended"] = entry.Ended is { } ended ? UtcTime.Format(ended) : null,
                        }
                ),
            ]),
            ["issued"] = new JsonArray([
                .. issued.Select(entry =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["identity"] = entry.Identity.Uri,
                            ["issuer"] = entry.Authority.Uri,
                            ["serial"] = entry.Serial.ToString(),
                            ["notAfter"] = UtcTime.Format(entry.NotAfter),
                            ["revoked"] = entry.RevokedSince is { } since ? UtcTime.Format(since) : null,
                        }
                ),
            ]),
        };
        return Task.FromResult(
            new Report(json)
                .Field("root, SHA-256", Hex.Encode(authorities.Root.Thumbprint.Span))
                .Table(
                    ["CA", "valid until", "list", "due again"],
                    cas.Select(entry =>
                        new[]
                        {
                            entry.Ca.Identity.Uri,
                            UtcTime.Format(entry.Ca.NotAfter),
                            entry.List?.Number.ToString(CultureInfo.InvariantCulture) ?? "none",
                            entry.List is { } list ? UtcTime.Format(list.NextUpdate)
                            : entry.Ended is null ? "-"
                            : "replaced",
                        }
                    )
                )
                .Table(
                    ["certified", "serial", "valid until", "revoked"],
                    issued.Select(entry =>
                        new[]
                        {
                            entry.Identity.Uri,
                            entry.Serial.ToString(),
                            UtcTime.Format(entry.NotAfter),
                            entry.RevokedSince is { } since ? UtcTime.Format(since)
                            : entry.IssuerEndedSince is null ? "no"
                            : "with its CA",
                        }
                    )
                )
        );
    }
}
