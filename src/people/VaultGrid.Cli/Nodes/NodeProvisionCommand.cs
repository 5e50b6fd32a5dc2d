using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Nodes;

internal sealed class NodeProvisionCommand()
    : LeafCommand(
        "provision",
        "Give a fresh node an identity and pins; the node makes a device key and asks for a certificate",
        "vaultgrid node provision 1/2 --adapter tpm --root authorities.pem --admins admins.json --out node-1-2.csr"
    )
{
    private readonly Argument<NodeId> _node = Inputs.NodeArgument();
    private readonly Option<string> _root = Inputs.Required(
        "--root FILE",
        "The Root CA's certificate, or a bundle that has that certificate; after a rotation, all Roots"
    );
    private readonly Option<string[]> _admins = Inputs.Required<string[]>(
        "--admins FILE",
        "The administrators' policies from the first to the policy in force; given once for each"
    );

    private readonly Option<string> _deviceKey = Inputs.Optional("--device-key", "Kind of device key", "p256").Among("p256", "rsa3072");
    private readonly Option<string?> _adapter = Inputs
        .Optional("--adapter", "What the enclave must rest on; an enclave on something else refuses and makes nothing [default: any]")
        .Among("software", "pkcs11", "tpm", "tee");

    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the certificate request goes");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var roots = CertificateFile.ReadRoots(run.Get(_root));
        var policies = run.Get(_admins).Select(AdminsInForce.Read).ToList();
        var provisioning = new NodeProvisioning(
            run.Get(_deviceKey),
            roots.RootsToBytes(),
            [.. policies.Select(policy => (ReadOnlyMemory<byte>)policy.ToUtf8())],
            run.Get(_adapter)
        );
        var answer = await run.Grid.ProvisionNodeAsync(run.Get(_node), provisioning, run.Cancellation).OrEnd();

        // A silo carried the answer: what it says must be what was asked, or nothing is written that somebody could certify.
        var request = DeviceRequest.Parse(answer.Request.Span).OrEnd("the node's certificate request");
        if (
            request.Node != run.Get(_node)
            || !PublicBytes.Equal(request.PinsHash.Span, DeviceRequest.PinsHashOf(policies[^1].Hash(), roots).AsSpan())
        )
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.JoinMismatch,
                    $"the answer is not of node {run.Get(_node)} with these administrators: don't certify it"
                )
            );
        new OutputFiles().Add(path, CertificateFile.DeviceRequestToPem(request.Der)).Write();

        return new Report(
            new JsonObject
            {
                ["node"] = request.Node.ToString(),
                ["admins"] = answer.Admins.ToString(),
                ["deviceKey"] = Hex.Encode(request.Key.SpkiHash.Span),
                ["file"] = path,
            }
        ).Line($"node {request.Node} is provisioned; its certificate request is {path}").Field("device key, SHA-256", Hex.Encode(request.Key.SpkiHash.Span)).Field("admins", answer.Admins).Line("next: read the device key on the node's own host, give it to 'vaultgrid ca sign-device --device-key', then 'vaultgrid node certify'");
    }
}
