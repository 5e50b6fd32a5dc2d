using VaultGrid.Agent;
using VaultGrid.Agent.Pkcs11;

namespace VaultGrid.Cli.Agents;

internal sealed class Pkcs11Options : FrontEndOptions
{
    private readonly Option<string?> _socket = Inputs.Optional(
        "--socket PATH",
        "Serve the PKCS#11 module at this Unix socket, which programs name in VAULTGRID_AGENT"
    );

    public override void AddTo(AgentHost host, AgentCore core, Invocation run)
    {
        if (run.Get(_socket) is not { } path)
            return;
        if (path.Length == 0)
            throw CommandEndedException.Usage("--socket is empty", "give the path of a socket, such as agent.sock");
        host.ServeSocket("socket", path, new Pkcs11Server(core).ServeAsync);
    }
}
