using System.Text.Json;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Operators;

internal sealed class OperatorRegisterCommand()
    : LeafCommand("register", "Make a Trust operator's certificate known to the grid", "vaultgrid operator register operator-1.pem")
{
    private readonly Argument<string> _certificate = Inputs.Argument("CERT", "The Trust operator's certificate");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var certificate = CertificateFile.Read(run.Get(_certificate));
        var status = await run.Trusts.RegisterOperatorAsync(new OperatorRegistration(certificate.Der), run.Cancellation).OrEnd();
        return new Report(JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.OperatorStatus)!)
            .Line($"{status.Identity} is known")
            .Field("key", status.Key);
    }
}
