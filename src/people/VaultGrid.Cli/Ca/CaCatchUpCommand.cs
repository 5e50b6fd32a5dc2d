using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaCatchUpCommand()
    : LeafCommand(
        "catch-up",
        "Bring a CA directory from a backup up to date with the lists and revocations published since",
        "vaultgrid ca catch-up ca --authorities authorities.pem"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<string> _bundle = Inputs.Required("--authorities FILE", "The CA bundle that was published last");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var bundle = CertificateFile.ReadBundle(run.Get(_bundle));
        using var authorities = CaDirectory.Open(run, _directory);
        var behind = authorities.CatchUp(bundle).OrEnd(run.Get(_bundle));
        var missing = authorities.MissingAuthorities;
        foreach (var ca in missing)
            run.Screen.Progress(
                $"warning: the key of {ca} is not in this backup, so its nodes stop when its list expires: restore a newer backup, or replace that CA (docs/operate/recovery.md)"
            );

        var report = new Report(new JsonObject { ["caughtUp"] = Uris(behind), ["missing"] = Uris(missing) });
        foreach (var ca in behind)
            report.Line($"caught up {ca}");
        if (behind.Count == 0)
            report.Line("the directory knows all revocations of the bundle");
        return Task.FromResult(
            report
                .Line(
                    "certificates issued or renewed after the backup are unknown here: 'vaultgrid ca revoke' finds them only with --certificate"
                )
                .Line("next: 'vaultgrid ca refresh-lists'")
        );
    }

    private static JsonArray Uris(IEnumerable<CertificateIdentity> authorities) => [.. authorities.Select(ca => (JsonNode)ca.Uri)];
}
