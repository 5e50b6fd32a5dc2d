using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Ca;

internal sealed class CaUpgradeCommand()
    : LeafCommand(
        "upgrade",
        "Have CAs of version 0.1.0 write URIs as RFC 5280 asks, once no program of that version is left in the grid",
        "vaultgrid ca upgrade ca"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();

    protected override Task<Report> RunAsync(Invocation run)
    {
        using var authorities = CaDirectory.Open(run, _directory);
        authorities.QualifyUris();
        return Task.FromResult(
            new Report(new JsonObject { ["directory"] = run.Get(_directory) }).Line(
                "new certificates conform to RFC 5280; those that were issued go on counting"
            )
        );
    }
}
