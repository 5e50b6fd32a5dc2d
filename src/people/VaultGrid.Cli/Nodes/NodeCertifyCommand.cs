using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Nodes;

internal sealed class NodeCertifyCommand()
    : LeafCommand(
        "certify",
        "Install or renew a node's certificate",
        "vaultgrid node certify 1/2 --certificate node-1-2.pem --authorities authorities.pem"
    )
{
    private readonly Argument<NodeId> _node = Inputs.NodeArgument();
    private readonly Option<string> _certificate = Inputs.Required("--certificate FILE", "The node's certificate, from 'ca sign-device'");
    private readonly Option<string> _authorities = Inputs.Required("--authorities FILE", "CA bundle, from 'ca bundle'");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var certificate = CertificateFile.Read(run.Get(_certificate));
        var bundle = CertificateFile.ReadBundle(run.Get(_authorities));
        var status = await run
            .Grid.CertifyNodeAsync(
                run.Get(_node),
                new NodeCertification(certificate.Der, new AuthorityFile(bundle.ToPem())),
                run.Cancellation
            )
            .OrEnd();
        return NodeText.Report(status);
    }
}
