using VaultGrid.Cli.Files;
using VaultGrid.Cli.Nodes;

namespace VaultGrid.Cli.Ca;

internal sealed class CaSignDeviceCommand()
    : LeafCommand(
        "sign-device",
        "Certify a node's device key, if the enclave obeys the administrators that are meant",
        "vaultgrid ca sign-device ca 1/2 --request node-1-2.csr --admins admins.json --device-key 0x… --out node-1-2.pem --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Argument<NodeId> _node = Inputs.NodeArgument();
    private readonly Option<string> _request = Inputs.Required("--request FILE", "The node's certificate request, from 'node provision'");
    private readonly Option<string> _admins = Inputs.Required("--admins FILE", "The administrators' policy that the node must have pinned");
    private readonly Option<Hash256?> _deviceKey = Inputs.Hash(
        "--device-key",
        "The node's device key, as the node's own host shows; a request for another key is refused"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the certificate goes");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var request = CertificateFile.ReadDeviceRequest(run.Get(_request));
        var admins = KeyPolicy.Parse(InputFile.Utf8(run.Get(_admins))).OrEnd(run.Get(_admins));
        if (admins.KeyId != KeyId.Provisioning)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PolicyMalformed, $"{run.Get(_admins)} is the policy of '{admins.KeyId}', not of the administrators")
            );

        // The request came through the silo, and holds public values alone: anybody could have written it.
        var shown = run.Get(_deviceKey);
        if (shown is { } key && request.Key.Hash != key)
            throw DeviceOption.Differs($"{run.Get(_request)} asks for another device key", key);

        using var authorities = CaDirectory.Open(run, _directory);
        using var passphrase = CaDirectory.Passphrase(run);
        var issued = authorities.CertifyDevice(request, run.Get(_node), admins.Hash().ToArray(), passphrase).OrEnd();
        new OutputFiles().Add(path, issued.FullChainPem).Write();
        if (shown is null)
            run.Screen.Progress(
                $"warning: the device key was not compared, so it may be the silo's own: give --device-key; {DeviceOption.Source}"
            );
        return Task.FromResult(Issued.Report(issued.Certificate, path, null));
    }
}
