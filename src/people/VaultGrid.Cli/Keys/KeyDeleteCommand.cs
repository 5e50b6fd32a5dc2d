using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to destroy a key, which its clusters' administrators approve; or retires a Domain.</summary>
internal sealed class KeyDeleteCommand : ExistingKeyVerb
{
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly SiteAdminsOption _sites = new();
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    public KeyDeleteCommand(string name, string example, KeyCustody? only = null)
        : base(name, "Write the request to destroy a key on all nodes, for good. A Domain is retired at once", example, only)
    {
        Offer(ForClusters, _inForce.All);
        Offer(ForPolicies, _request.All.Prepend(_admins));
        Offer([KeyCustody.Shared], [_sites.Option]);
    }

    /// <summary>True under <c>request new</c>, where nobody expects a command to act at once.</summary>
    public bool OnlyWrites { get; init; }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var asksGrid = run.HasGrid && !_inForce.All.Any(run.IsGiven);
        var located = asksGrid ? await Key.LocateAsync(run) : await Key.LocateForRequestAsync(run);
        CheckOptions(run, located.Custody);
        if (located.Custody == KeyCustody.Domain && OnlyWrites)
            throw CommandEndedException.Usage("a Domain is retired without a request", "'vaultgrid key delete' retires it at once");
        if (located.Custody == KeyCustody.Domain)
            return await RetireAsync(run);

        var key = located.Shared is { } shared ? TermsOf(shared) : await _inForce.ReadAsync(run, located.Cluster, located.Name);
        var terms = await _request.ReadAsync(run);
        var request = new DeleteKeyRequest
        {
            Id = terms.Id,
            Cluster = key.Clusters?.All[0] ?? located.Cluster,
            Clusters = key.Clusters,
            Policy = default,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key.Key,
            Replaces = key.Policy.Hash(),
        };
        if (located.Shared is not null)
        {
            var (approved, context) = await _sites.ApplyAsync(run, _admins, request);
            return _request.Write(run, approved, document: null, context with { InForce = [key.Policy.ToUtf8(), .. context.InForce] });
        }

        var admins = await AdminsInForce.HashAsync(run, _admins, [.. (key.Clusters?.All ?? []).Prepend(located.Cluster).Distinct()]);
        return _request.Write(run, request with { Policy = admins }, document: null, key.Policy.ToUtf8());
    }

    // As the grid reports it: too few holders may be left to vouch for a key that is to go.
    private static KeyTerms TermsOf(SharedKeyStatus key) =>
        new(
            key.Key,
            KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the grid's copy of the policy"),
            HolderOptions.Scope(key.Holders.Select(holder => holder.Node.Cluster)).Several
        );

    private async Task<Report> RetireAsync(Invocation run)
    {
        var domain = await Key.ReadDomainAsync(run);

        // A script that deletes has said what it means.
        LostMasters.Confirm(run, domain.Keys.Masters, yes: Console.IsInputRedirected);
        var status = await run.Domains.RetireAsync(domain, run.Cancellation).OrEnd();
        return new Report(DomainText.Json(status))
            .Line($"the grid serves Domain {status.Domain} no more")
            .Line(
                "whoever kept its document can still store it in another grid with the same nodes: those stop with the lineage's next Trust"
            );
    }
}
