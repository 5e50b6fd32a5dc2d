using System.CommandLine;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Lists keys in three tables, since their facts differ: copied and dealt keys, shared keys, and Domains.</summary>
internal sealed class KeyListCommand : KeyVerb
{
    private readonly Option<string?> _custody = CustodyOption("Only the keys of this custody");
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly PageOptions _page = new();
    private readonly SharedKeyListing _shared;
    private readonly DomainListing _domains;

    public KeyListCommand()
        : base("list", "List the keys that you have rights on, of one cluster or of all", "vaultgrid key list --cluster 1", null)
    {
        (_shared, _domains, _cluster.Required) = (new SharedKeyListing(_page), new DomainListing(_page), false);
        Options.Add(_custody);
        Offer(ForPolicies, [_cluster]);
        Offer([KeyCustody.Shared], [_shared.Mine]);
        Offer([KeyCustody.Domain], _domains.Options);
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
        if (custody is null or KeyCustody.Copied or KeyCustody.Dealt)
        {
            var keys = KeyText.Report(await ClusterKeysAsync(run, cluster, custody));
            report.AddAll(keys.Parts).Json["keys"] = keys.Json["keys"]!.DeepClone();
        }

        if (custody is null or KeyCustody.Shared)
            Append(KeyCustody.Shared, await _shared.ReadAsync(run, cluster), "keys", "sharedKeys");
        if (custody is null or KeyCustody.Domain && cluster is null)
            Append(KeyCustody.Domain, await _domains.ReadAsync(run), "domains", "domains");
        return report;

        // A custody that wasn't asked for by name is left out where it has no keys, or the caller may not see them.
        void Append(KeyCustody listed, Outcome<Report> outcome, string from, string to)
        {
            if (custody is null && outcome.Refusal?.Code == RefusalCode.CallerRefused)
                return;
            var page = outcome.OrEnd();
            var items = page.Json[from]!.AsArray();
            report.Json[to] = items.DeepClone();
            if (custody is not null || items.Count > 0)
                (custody is null ? report.Line("") : report).AddAll(page.Parts);
            if ((string?)page.Json["next"] is not { } next)
                return;
            report.Json["next"]![to] = next;
            report.Line($"more: --custody {listed.Name()} {_page.After.Name} {next}");
        }
    }

    private static async Task<List<KeyStatus>> ClusterKeysAsync(Invocation run, ClusterId? only, KeyCustody? custody)
    {
        var clusters = only is { } one
            ? [one]
            : (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters.Select(line => line.Cluster);
        var keys = new List<KeyStatus>();
        foreach (var cluster in clusters)
            keys.AddRange(await KeyText.AllAsync(run, cluster));
        return keys.FindAll(key => custody is null || (KeyKinds.TryParse(key.Kind, out var kind) && kind.Custody() == custody));
    }
}
