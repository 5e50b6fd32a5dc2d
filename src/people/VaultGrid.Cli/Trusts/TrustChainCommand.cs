using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustChainCommand()
    : LeafCommand(
        "chain",
        "Show a lineage: the newest Trust, the nodes, and how many Domains wait to be re-wrapped",
        "vaultgrid trust chain 3f0c…"
    )
{
    private readonly Argument<TrustId> _chain = Inputs.ChainArgument();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var chain = await run.Trusts.GetChainAsync(run.Get(_chain), run.Cancellation).OrEnd();
        return new Report(JsonSerializer.SerializeToNode(chain, VaultGridJson.Answers.ChainStatus)!)
            .Field("lineage", chain.Chain)
            .Field("first", chain.First)
            .Field("newest", $"{chain.Newest}, number {chain.Number}")
            .Field("nodes", string.Join(", ", chain.Hsms))
            .Field("retired", chain.Retired.Count == 0 ? "none" : string.Join(", ", chain.Retired))
            .Field("Domains", $"{chain.Domains}, of which {chain.Behind} stand under an older Trust");
    }
}
