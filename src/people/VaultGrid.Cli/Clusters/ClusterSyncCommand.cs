using System.Globalization;
using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Clusters;

internal sealed class ClusterSyncCommand()
    : LeafCommand("sync", "Bring every node of a cluster to the same records, lists and keys", "vaultgrid cluster sync 1")
{
    private const string BehindHint = "start, upgrade or replace each of these nodes, or remove it from the membership; then sync again";

    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var outcome = await run.Grid.SynchroniseAsync(run.Get(_cluster), run.Cancellation);

        // The usual hint for this code is to run this very command.
        if (outcome.Refusal is { Code: RefusalCode.StateStale } behind)
            throw new CommandEndedException(ExitCode.Refused, behind.Code.Name(), behind.Detail, BehindHint);
        var sync = outcome.OrEnd();
        return new Report(JsonSerializer.SerializeToNode(sync, VaultGridJson.Answers.SyncReport)!).Table(
            ["node", "records brought", "keys copied", "refusal"],
            sync.Nodes.Select(node =>
                new[]
                {
                    node.Node.ToString(),
                    node.Records.ToString(CultureInfo.InvariantCulture),
                    node.KeysCopied.Count == 0 ? "none" : string.Join(", ", node.KeysCopied),
                    node.Refusal is { } refusal ? $"{refusal.Code}: {refusal.Detail}" : "-",
                }
            )
        );
    }
}
