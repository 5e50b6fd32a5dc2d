using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Trusts;
using VaultGrid.Client;

namespace VaultGrid.Cli.Domains;

/// <summary>A page of Domains, and the options that choose them.</summary>
internal sealed class DomainListing : OptionGroup
{
    private readonly Option<TrustId?> _chain = Inputs.Chain("Only this lineage's");
    private readonly Option<string?> _owner = Inputs.Optional("--owner N|URI", "Only this Trust operator's: a number or an identity");
    private readonly Option<bool> _behind = Inputs.Flag(
        "--behind",
        "Only those of --chain that stand under an older Trust than the newest"
    );

    public async Task<Outcome<Report>> ReadAsync(Invocation run, PageOptions paging)
    {
        ulong? below = null;
        if (run.Get(_behind))
        {
            var chain = run.Get(_chain) ?? throw CommandEndedException.Usage("--behind needs --chain");
            below = (await run.Trusts.GetChainAsync(chain, run.Cancellation).OrEnd()).Number;
        }

        var query = paging.Read(
            run,
            new DomainQuery
            {
                Chain = run.Get(_chain),
                Owner = OperatorName.Uri(run.Get(_owner)),
                Below = below,
            }
        );
        if (!(await run.Trusts.ListDomainsAsync(query, run.Cancellation)).Is(out var page, out var refusal))
            return refusal;
        return new Report(
            new JsonObject { ["domains"] = new JsonArray([.. page.Items.Select(DomainText.Json)]), ["next"] = page.Next }
        ).Table(
            ["Domain", "kind", "revision", "Trust", "owner", ""],
            page.Items.Select(item =>
                new[]
                {
                    item.Domain.ToString(),
                    item.Kind,
                    item.Revision.ToString(CultureInfo.InvariantCulture),
                    item.TrustNumber.ToString(CultureInfo.InvariantCulture),
                    item.Owner,
                    item.Retired ? "retired" : "",
                }
            )
        );
    }
}
