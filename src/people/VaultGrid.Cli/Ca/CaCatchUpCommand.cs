using System.CommandLine;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Ca;

internal sealed class CaCatchUpCommand : LeafCommand
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<string> _bundle = new("--authorities") { Description = "The CA bundle that was published last", HelpName = "FILE", Required = true };

    public CaCatchUpCommand()
        : base("catch-up", "Bring a CA directory from a backup up to date with the lists and revocations published since", "vaultgrid ca catch-up ca --authorities authorities.pem")
    {
        Arguments.Add(_directory);
        Options.Add(_bundle);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var bundle = CertificateFile.ReadBundle(run.Get(_bundle));
        using var authorities = CaDirectory.Open(run, _directory);
        var behind = authorities.CatchUp(bundle).OrEnd(run.Get(_bundle));
        var report = new Report(new JsonObject { ["caughtUp"] = new JsonArray([.. behind.Select(ca => (JsonNode)ca.Uri)]) });
        foreach (var ca in behind) report.Line($"caught up {ca}");
        return Task.FromResult(report.Line(behind.Count == 0 ? "the directory knows all that the bundle says" : "next: 'vaultgrid ca refresh-lists'"));
    }
}
