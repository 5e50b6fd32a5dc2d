using System.Text.Json.Nodes;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Lists keys in three tables, since their facts differ: copied and dealt keys, shared keys, and Domains.</summary>
internal sealed class KeyListCommand : KeyVerb
{
    private readonly Option<string?> _custody = CustodyOption("Only the keys of this custody");
    private readonly Option<ClusterId> _cluster = Inputs.Cluster().With(required: false);
    private readonly PageOptions _page = new();
    private readonly SharedKeyListing _shared = new();
    private readonly DomainListing _domains = new();

    public KeyListCommand()
        : base("list", "List the keys that you have rights on, of a cluster or of all", "vaultgrid key list --cluster 1", null)
    {
        Offer(ForPolicies, [_cluster]);
        Offer([KeyCustody.Shared], [_shared.Mine]);
        Offer([KeyCustody.Domain], _domains.All);
        Offer([KeyCustody.Shared, KeyCustody.Domain], _page.All);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (custody, cluster) = (ReadCustody(run, _custody), run.IsGiven(_cluster) ? run.Get(_cluster) : default(ClusterId?));
        if (custody is { } only)
            CheckOptions(run, only);
        else if (Options.FirstOrDefault(option => option != _cluster && run.IsGiven(option)) is { } narrowing)
            throw CommandEndedException.Usage($"{narrowing.Name} needs --custody", "see 'vaultgrid key list --help'");

        var report = new Report(
            new JsonObject
            {
                ["keys"] = new JsonArray(),
                ["sharedKeys"] = new JsonArray(),
                ["domains"] = new JsonArray(),
                ["next"] = new JsonObject(),
            }
        );
        var keys = custody is null or KeyCustody.Copied or KeyCustody.Dealt ? await ClusterKeysAsync(run, cluster, custody) : null;
        var shared = custody is null or KeyCustody.Shared ? await _shared.ReadAsync(run, _page, cluster) : default(Outcome<Report>?);
        if (keys is not null)
        {
            // Clusters report shared keys too. The JSON has always had those, but people need to see each key once.
            var below = shared is { Refusal: null } listed
                ? listed.Value.Json["keys"]!.AsArray().Select(key => (string?)key!["key"]).ToHashSet()
                : [];
            var shown = keys.FindAll(key => !below.Contains(key.Key.ToString()));
            report.AddAll(WithCustody(KeyText.Report(shown), row => CustodyOf(shown[row])?.Name() ?? "-"));
            report.Json["keys"] = new JsonArray([.. keys.Select(KeyText.Json)]);
        }

        if (shared is { } sharedKeys)
            Append(KeyCustody.Shared, sharedKeys, "keys", "sharedKeys");
        if (custody is null or KeyCustody.Domain && cluster is null)
            Append(KeyCustody.Domain, await _domains.ReadAsync(run, _page), "domains", "domains");
        return report;

        // A custody that wasn't asked for by name is left out where it has no keys, or the caller may not see them.
        void Append(KeyCustody listed, Outcome<Report> outcome, string from, string to)
        {
            if (custody is null && outcome.Refusal is { Code: RefusalCode.CallerRefused } refusal)
            {
                run.Screen.Progress($"note: keys of custody {listed.Name()} are not listed: {refusal.Detail}");
                return;
            }

            var page = outcome.OrEnd();
            var items = page.Json[from]!.AsArray();
            report.Json[to] = items.DeepClone();
            if (custody is not null || items.Count > 0)
                (custody is null ? report.Line("") : report).AddAll(WithCustody(page, _ => listed.Name()));
            if ((string?)page.Json["next"] is not { } next)
                return;
            report.Json["next"]![to] = next;
            report.Line($"more: --custody {listed.Name()} {_page.After.Name} {next}");
        }
    }

    // The last column, so that those of earlier versions keep their places.
    private static IEnumerable<Report.Part> WithCustody(Report listing, Func<int, string> custodyOfRow) =>
        listing.Parts.Select(part =>
            part is Report.Part.Table table
                ? new Report.Part.Table(
                    [.. table.Headings, "custody"],
                    [.. table.Rows.Select((cells, row) => (string[])[.. cells, custodyOfRow(row)])]
                )
                : part
        );

    private static KeyCustody? CustodyOf(KeyStatus key) => KeyKinds.TryParse(key.Kind, out var kind) ? kind.Custody() : null;

    private static async Task<List<KeyStatus>> ClusterKeysAsync(Invocation run, ClusterId? only, KeyCustody? custody)
    {
        var clusters = only is { } one
            ? [one]
            : (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters.Select(line => line.Cluster);
        var keys = new List<KeyStatus>();
        foreach (var cluster in clusters)
            keys.AddRange(await KeyText.AllAsync(run, cluster));
        return keys.FindAll(key => custody is null || CustodyOf(key) == custody);
    }
}
