using VaultGrid.Cli.Pins;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Backups;

/// <summary>Checks what an enclave has just signed about a backup: the backup itself, its session key, or the proof of a test.</summary>
internal static class NodeSignature
{
    /// <summary>Ends the command unless the node's device key signed it, under the user's own copy of the root and pins.</summary>
    public static async Task CheckAsync(Invocation run, DeviceStatement said, NodeId node, string what)
    {
        var device = RoleCertificate
            .Parse(said.Certificate.Span)
            .Then(parsed => run.Authorities.Verify(parsed, CertificateRole.Device, run.Now))
            .OrEnd("the node's certificate");
        if (device.Identity.Node != node || !device.Key.VerifiesStatement(said.Statement.Span, said.Signature.Span))
            throw NotOf(node, what);
        await NamedDevice.CheckAsync(run, node, device);
    }

    public static CommandEndedException NotOf(NodeId node, string what) =>
        CommandEndedException.Refused(new Refusal(RefusalCode.SessionMismatch, $"{what} is not node {node}'s"));
}
