using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Trusts;

internal sealed class TrustListCommand()
    : LeafCommand(
        "list",
        "List Trusts by page, newest first: unsigned Trusts, signed Trusts, a Trust operator's own",
        "vaultgrid trust list --state unsigned --operator 3"
    )
{
    private readonly Option<TrustId?> _chain = Inputs.Chain("Only this lineage's");
    private readonly Option<string> _state = Inputs
        .Optional<string>("--state STATE", "Only those in this state: unsigned, signed or passed")
        .Among("unsigned", "signed", "passed");

    private readonly Option<string?> _operator = Inputs.Optional(
        "--operator N|URI",
        "Only those that name this Trust operator: a number or an identity"
    );
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(
            run,
            new TrustQuery
            {
                Chain = run.Get(_chain),
                State = run.Get(_state),
                Operator = OperatorName.Uri(run.Get(_operator)),
            }
        );
        var page = await run.Trusts.ListTrustsAsync(query, run.Cancellation).OrEnd();
        var report = new Report(
            new JsonObject { ["trusts"] = new JsonArray([.. page.Items.Select(TrustStatusText.Json)]), ["next"] = page.Next }
        ).Table(
            ["filed", "trust", "lineage", "number", "state", "signatures", "nodes"],
            page.Items.Select(item =>
                new[]
                {
                    UtcTime.Format(item.Filed),
                    item.Trust.ToString(),
                    item.Chain.ToString(),
                    item.Number.ToString(CultureInfo.InvariantCulture),
                    item.State,
                    $"{item.Signers.Count}, quorum {item.Quorum}",
                    string.Join(", ", item.Hsms),
                }
            )
        );
        return _page.More(report, page.Next);
    }
}
