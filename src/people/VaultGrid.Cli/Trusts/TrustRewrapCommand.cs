using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustRewrapCommand()
    : LeafCommand(
        "rewrap",
        "Show how far the Domains of a lineage are on their way under the newest Trust",
        "vaultgrid trust rewrap 3f0c…\nvaultgrid trust rewrap 3f0c… --start"
    )
{
    private readonly Argument<TrustId> _chain = Inputs.ChainArgument();
    private readonly Option<bool> _start = Inputs.Flag(
        "--start",
        "Start re-wrapping, or go on at once where the work waits; a sealed Trust starts the work by itself"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var chain = run.Get(_chain);
        var status = await (
            run.Get(_start) ? run.Trusts.StartRewrapAsync(chain, run.Cancellation) : run.Trusts.GetRewrapAsync(chain, run.Cancellation)
        ).OrEnd();
        var report = new Report(JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.RewrapStatus)!)
            .Field("lineage", status.Chain)
            .Field("for", $"Trust {status.Number}, {status.Trust}")
            .Field("state", status.State)
            .Field("Domains", $"{status.Done} re-wrapped, {status.Left} left");
        return status.Refused.Aggregate(report, (told, one) => told.Line($"{one.Domain}: {one.Problem.Code}: {one.Problem.Detail}"));
    }
}
