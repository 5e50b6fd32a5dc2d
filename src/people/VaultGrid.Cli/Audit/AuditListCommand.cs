using System.Globalization;
using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Audit;

internal sealed class AuditListCommand()
    : LeafCommand("list", "List a cluster's merged audit log, the oldest first", "vaultgrid audit list 1 --after 100 --limit 20")
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly Option<string?> _after = Inputs.Optional("--after N", "Position to start at (else the beginning)");
    private readonly Option<int> _limit = Inputs.Optional("--limit N", "How many entries at most", 50);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var page = await run
            .Grid.ListAuditAsync(run.Get(_cluster), new PageQuery { After = run.Get(_after), Limit = run.Get(_limit) }, run.Cancellation)
            .OrEnd();
        return new Report(JsonSerializer.SerializeToNode(page, VaultGridJson.Answers.AuditPage)!)
            .Table(
                ["position", "node", "number", "time", "action", "outcome", "subject"],
                page.Items.Select(entry =>
                    (IReadOnlyList<string>)
                        [
                            entry.Position.ToString(CultureInfo.InvariantCulture),
                            entry.Node.ToString(),
                            entry.Number.ToString(CultureInfo.InvariantCulture),
                            UtcTime.Format(entry.Time),
                            entry.Action,
                            entry.Outcome,
                            entry.Subject,
                        ]
                )
            )
            .Line(page.Next is null ? "no entries follow" : $"more: --after {page.Next}");
    }
}
