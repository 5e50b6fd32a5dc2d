using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// Writes the request that makes a shared <c>ecdsa</c> key of one that exists and, beside it, the new key's first policy.
/// </summary>
internal sealed class KeyMoveCommand : LeafCommand
{
    private readonly Argument<KeyId> _name = Inputs.KeyArgument();
    private readonly KeyInGrid _inGrid = new();
    private readonly KeyFromOutside _outside = new();
    private readonly HolderOptions _holders = new();
    private readonly PolicyOptions _policy = new(isFirst: true);
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    public KeyMoveCommand()
        : base(
            "move",
            "Write the request that makes a shared ecdsa key, with the same addresses, of an account, a dealt key or a key from outside",
            """
            vaultgrid key move ether --from 1/treasury --account "m/44'/60'/0'" --holders 1/1,1/2,1/3 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'into shares' --out move.json
            vaultgrid key move colder --from 1/cold --holders 1/1,2/1,3/1 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'into shares' --out move.json
            vaultgrid key move legacy --import-key legacy.pem --wrap-key wrap.json --authorities authorities.pem --holders 1/1,1/2,1/3 --quorum 2 --admin admin-1.pem --admin admin-2.pem --purpose 'into shares' --out move.json
            """
        ) => _name.Description = "Name of the new key";

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (_inGrid.All.Any(run.IsGiven) == _outside.All.Any(run.IsGiven))
            throw CommandEndedException.Usage(
                "give one source: --from for a key of the grid, or --import-key or --import-mnemonic with --wrap-key"
            );
        var (name, holders) = (run.Get(_name), _holders.Read(run));
        var terms = await _request.ReadAsync(run);
        using var old = _outside.All.Any(run.IsGiven)
            ? _outside.Read(run, name, holders, _request.Authorities)
            : await _inGrid.ReadAsync(run, holders);
        var policy = _policy.First(run, name, KeyKind.Ecdsa, old.DefaultPaths);
        List<NodeId> nodes = [.. holders.Nodes.Union(old.Exporters)];
        var (cluster, clusters) = HolderOptions.Scope(nodes.Select(node => node.Cluster).Concat(old.Clusters));
        var admins = await AdminsInForce.HashAsync(run, _admins, clusters?.All ?? [cluster]);
        await FreeName.CheckAsync(run, name, nodes);
        var devices = await _holders.AllDevicesAsync(run, nodes);
        var request = new ImportKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = clusters,
            Policy = admins,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            KeyId = name,
            Holders = holders,
            Devices = NamedDevices.Of(holders.Nodes.Select(node => devices[node])),
            FirstPolicy = policy.Hash(),
            Account = old.Account,
            Path = old.Path,
            Source = old.Source(devices),
        };
        var report = _request.Write(run, old.Complete(request), policy.ToUtf8());
        foreach (var warning in LeftBehind.Of(old, policy))
            run.Screen.Progress($"warning: {warning}");
        return report.Line(old.Advice);
    }
}
