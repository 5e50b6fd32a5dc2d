using System.Net;
using System.Net.Sockets;
using VaultGrid.Agent;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Agent.Wallets;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Agents;

/// <summary>The agent's options for the wallet's REST, and for sweeping.</summary>
internal sealed class WalletRestOptions(Func<Invocation, ChainOptions> chainOf) : FrontEndOptions
{
    private readonly Option<string?> _address = Inputs.Optional(
        "--wallet ADDRESS",
        "Serve the wallet's REST, verified with the pins, at HOST:PORT or at a Unix socket such as ./wallet.sock"
    );
    private readonly Option<string[]> _sweeps = Inputs.Repeated(
        "--sweep ACCOUNT[=FILE]",
        "Keep sweeping this account's deposits, by the JSON order in FILE or else the chain's coin alone; may be given again"
    );

    public override void AddTo(AgentHost host, AgentCore core, Invocation run)
    {
        if (run.Get(_address) is { } address)
            WalletFrontEnd.AddTo(host, core, EndpointOf(address), SweepsOf(run.Get(_sweeps)), chainOf(run));
        else if (run.IsGiven(_sweeps))
            throw CommandEndedException.Usage("--sweep goes with --wallet");
    }

    private static EndPoint EndpointOf(string text)
    {
        if (ListenOption.EndpointOf(text) is { } port)
            return port;

        // A mistyped port must not become a file.
        var isPath = text.Contains('/', StringComparison.Ordinal) || text.EndsWith(".sock", StringComparison.Ordinal);
        if (!isPath || text.Contains(':', StringComparison.Ordinal))
            throw CommandEndedException.Usage("--wallet takes an address such as 127.0.0.1:8560, or a socket's path such as ./wallet.sock");
        try
        {
            return new UnixDomainSocketEndPoint(Path.GetFullPath(text));
        }
        catch (ArgumentOutOfRangeException)
        {
            throw CommandEndedException.Usage($"{Path.GetFullPath(text)} is too long for a socket's path", "give --wallet a shorter one");
        }
    }

    private static Dictionary<string, SweepOrder> SweepsOf(string[] given)
    {
        Dictionary<string, SweepOrder> sweeps = [];
        foreach (var parts in given.Select(text => text.Split('=', 2)))
        {
            if (!sweeps.TryAdd(parts[0], parts is [_, var file] ? OrderIn(file) : new SweepOrder()))
                throw CommandEndedException.Usage($"--sweep names '{parts[0]}' twice");
        }

        return sweeps;
    }

    private static SweepOrder OrderIn(string file)
    {
        if (!WalletFrontEnd.ReadSweepOrder(InputFile.Utf8(file)).Is(out var order, out var refusal))
            throw CommandEndedException.Usage($"{file}: {refusal.Detail}", "an order may have gasAccount, thresholds, feeMultiple and to");
        if (order is { Retry: true } or { After: not null })
            throw CommandEndedException.Usage($"{file}: 'retry' and 'after' are for a single pass", "post that order to the agent once");
        return order;
    }
}
