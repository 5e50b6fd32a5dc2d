using VaultGrid.Client;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustSubmitCommand()
    : LeafCommand(
        "submit",
        "File an unsigned Trust with the grid, where Trust operators find and sign the Trust; again adds new signatures",
        "vaultgrid trust submit trust.json"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("FILE", "The unsigned Trust, with the signatures that the Trust has");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var trust = TrustFile.Read(run.Get(_file));
        var status = await run.Trusts.FileTrustAsync(new TrustSubmission(trust.ToBytes()), run.Cancellation).OrEnd();
        return TrustStatusText.Report(status);
    }
}
