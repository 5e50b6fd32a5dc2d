using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Domains;

internal sealed class DomainCheckCommand()
    : LeafCommand(
        "verify",
        "Verify what a key-pair Domain signed; with the Domain's file no grid is needed",
        "vaultgrid domain use verify d.json contract.pdf contract.sig"
    )
{
    private readonly Argument<string> _domain = Inputs.Argument("DOMAIN", DomainInput.Description);
    private readonly Argument<string> _message = Inputs.Argument("FILE", "What was signed");
    private readonly Argument<string> _signature = Inputs.Argument("SIGNATURE", "The signature");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (message, signature) = (InputFile.Bytes(run.Get(_message), 16 * 1024 * 1024), InputFile.Bytes(run.Get(_signature), 1024));
        var domain = await DomainInput.ReadAsync(run, run.Get(_domain));
        var made = domain.Keys.Masters.FirstOrDefault(master => SignatureVerifier.Verify(master, message, signature).Refusal is null);
        var json = new JsonObject
        {
            ["domain"] = domain.Keys.Id.ToString(),
            ["good"] = made is not null,
            ["version"] = made?.Version,
        };
        return made is not null
            ? new Report(json).Line($"a signature of Domain {domain.Keys.Id}, {MasterKeyKinds.Name(made.Kind)} version {made.Version}")
            : new Report(json) { Exit = ExitCode.Refused }.Line($"not a signature of Domain {domain.Keys.Id} over this file");
    }
}
