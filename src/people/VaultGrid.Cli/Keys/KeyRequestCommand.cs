using System.CommandLine;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// Writes a request about a key of one cluster, or a dealt one in all of its clusters, that the cluster's administrators approve. It names
/// the key's policy in force.
/// </summary>
internal abstract class KeyRequestCommand : LeafCommand
{
    private readonly Argument<KeyId> _key = Inputs.KeyArgument();
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly KeyInForce _inForce = new();
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    protected KeyRequestCommand(string name, string description, string example)
        : base(name, description, example)
    {
        Arguments.Add(_key);
        foreach (
            var option in new Option[] { _cluster, _admins }
                .Concat(_inForce.All)
                .Concat(_request.All)
        )
            Options.Add(option);
    }

    /// <summary>The request.</summary>
    /// <param name="terms">What all requests have.</param>
    /// <param name="cluster">The cluster, or the first of several.</param>
    /// <param name="key">The key.</param>
    /// <param name="admins">The hash of the administrators' policy in force.</param>
    protected abstract Request Make(RequestTerms terms, ClusterId cluster, KeyTerms key, Hash256 admins);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var cluster = run.Get(_cluster);
        var key = await _inForce.ReadAsync(run, cluster, run.Get(_key));
        var terms = await _request.ReadAsync(run);
        return _request.Write(
            run,
            Make(terms, key.Clusters?.All[0] ?? cluster, key, await AdminsInForce.HashAsync(run, _admins, cluster)),
            document: null
        );
    }
}
