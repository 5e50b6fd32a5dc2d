using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Operators;

internal sealed class OperatorHsmsCommand()
    : LeafCommand("hsms", "List nodes' public keys by page", "vaultgrid operator hsms --chain 3f0c…")
{
    private readonly Option<TrustId?> _chain = Inputs.Chain("Only this lineage's");
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new HsmKeyQuery { Chain = run.Get(_chain) });
        var page = await run.Trusts.ListHsmKeysAsync(query, run.Cancellation).OrEnd();
        var report = new Report(
            new JsonObject
            {
                ["hsms"] = new JsonArray([
                    .. page.Items.Select(item => JsonSerializer.SerializeToNode(item, VaultGridJson.Answers.HsmKeyStatus)!),
                ]),
                ["next"] = page.Next,
            }
        ).Table(
            ["node", "lineage", "kind", "wrap key", ""],
            page.Items.Select(item =>
                new[] { item.Node.ToString(), item.Chain.ToString(), item.Kind, item.WrapKey.ToString(), item.Retired ? "retired" : "" }
            )
        );
        return _page.More(report, page.Next);
    }
}
