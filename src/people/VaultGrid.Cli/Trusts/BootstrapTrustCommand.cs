using System.Security.Cryptography;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Trusts;

/// <summary>Writes the request by which the administrators begin a grid's first chain, or end its bootstrap.</summary>
internal sealed class BootstrapTrustCommand : LeafCommand
{
    private readonly Argument<string?> _trust = Inputs.Argument<string?>(
        "TRUST",
        "File of the Bootstrap Trust, or of its successor [default: a new Bootstrap Trust of the cluster's nodes]",
        ArgumentArity.ZeroOrOne
    );

    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    public BootstrapTrustCommand()
        : this(
            "bootstrap-trust",
            "vaultgrid request new bootstrap-trust trust-2.json --cluster 1 --purpose 'Trust operators take over' --out second.json"
        ) { }

    public BootstrapTrustCommand(string name, string example)
        : base(name, "Write the request by which administrators approve a Bootstrap Trust, or its first successor", example) { }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (cluster, terms) = (run.Get(_cluster), await _request.ReadAsync(run));
        var body = run.Get(_trust) is { } path ? TrustFile.Read(path).Body : await BeginAsync(run, cluster);
        if (body.Number > 2 || (body.Number == 1 && !body.IsBootstrap))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.TrustBootstrap, "administrators approve the Bootstrap Trust and its first successor, nothing else")
            );
        if (body.Hsms.All(hsm => hsm.Certificate.Identity is { Role: CertificateRole.Device } identity && identity.Cluster != cluster))
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.RequestCluster,
                    $"the Trust names no node of cluster {cluster}: name the cluster of the node that is to seal it"
                )
            );

        var request = new BootstrapTrustRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Policy = await AdminsInForce.HashAsync(run, _admins, cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Trust = body.Hash,
            Replaces = body.Predecessor,
        };
        if (body.IsBootstrap)
            run.Pins?.Update(pins => pins.WithChain(body.Id, body.Hash));
        return _request.Write(run, request, body.Bytes.ToArray());
    }

    private static async Task<TrustBody> BeginAsync(Invocation run, ClusterId cluster)
    {
        var trusts = await run
            .Trusts.ListTrustsAsync(new TrustQuery { State = "signed", Limit = PageQuery.LimitMax }, run.Cancellation)
            .OrEnd();
        if (trusts.Items.FirstOrDefault(trust => trust.Operators.Count == 0) is { } begun)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.TrustBootstrap.Name(),
                $"the grid has its Bootstrap Trust, in lineage {begun.Chain}: there is never a second"
            );

        var chain = TrustId.FromRandom(RandomNumberGenerator.GetBytes(16));
        var nodes = (await run.Grid.GetClusterAsync(cluster, run.Cancellation).OrEnd()).Nodes.Where(node => node.Phase == "member");
        var keys = await Task.WhenAll(nodes.Select(node => TrustHsmKeyCommand.AskAsync(run, chain, node.Node, "p256")));
        return TrustBody.Create(null, chain, keys.Select(key => key.Hsm), [], 0).OrEnd($"the members of cluster {cluster}");
    }
}
