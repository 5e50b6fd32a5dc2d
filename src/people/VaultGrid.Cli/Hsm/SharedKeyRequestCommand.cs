using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>Writes a request about a shared key; what it replaces is asked of the grid.</summary>
internal abstract class SharedKeyRequestCommand : LeafCommand
{
    private readonly SharedKeyInput _key = new();
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly SiteAdminsOption _sites = new();
    private readonly RequestOptions _request = new();

    protected SharedKeyRequestCommand(string name, string description, string example)
        : base(name, description, example) => ListLast([_admins, _sites.Option, .. _request.All]);

    /// <summary>The request, but for its administrators' policies.</summary>
    /// <param name="run">The run.</param>
    /// <param name="key">The key.</param>
    /// <param name="terms">What all requests have.</param>
    protected abstract Task<Request> MakeAsync(Invocation run, SharedKeyStatus key, RequestTerms terms);

    protected static IEnumerable<ClusterId> ClustersOf(SharedKeyStatus key) => key.Holders.Select(holder => holder.Node.Cluster);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var key = await _key.ReadAsync(run);
        var terms = await _request.ReadAsync(run);
        var (request, context) = await _sites.ApplyAsync(run, _admins, await MakeAsync(run, key, terms));

        // The request names the key by its hash. The creation record has the key's name, and approvers can check it by the key's hash.
        if ((await run.Grid.SharedKeys.GetEvidenceAsync(key.Key, run.Cancellation)).Is(out var told, out _))
            context = context with { InForce = [.. context.InForce, ToldKey.EvidenceOf(told).Birth.Document] };
        return _request.Write(run, HolderOptions.CheckDevices(request), document: null, context);
    }
}
