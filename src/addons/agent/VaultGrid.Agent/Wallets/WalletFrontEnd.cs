using System.Buffers;
using System.Net;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Client.Operations;

namespace VaultGrid.Agent.Wallets;

/// <summary>The wallet's REST, with the checks and signatures that only a client can make (docs/more/agent.md).</summary>
public static class WalletFrontEnd
{
    // What a backend needs. Answers about keys and signatures would pass unverified, so those routes are left out.
    private static readonly string[] Resources = ["wallet", "events", "webhooks", "rights"];

    /// <summary>Adds the front end to a host, and begins to sweep. The grid may be down.</summary>
    /// <param name="host">The listeners.</param>
    /// <param name="core">The client.</param>
    /// <param name="address">A port or a Unix socket.</param>
    /// <param name="sweeps">The accounts that it sweeps by itself.</param>
    /// <param name="chain">With a blockchain node here, no own call pays an id of that chain twice, whatever the relay says.</param>
    /// <exception cref="AgentStartException">There are no pins.</exception>
    public static void AddTo(
        AgentHost host,
        AgentCore core,
        EndPoint address,
        IReadOnlyDictionary<string, SweepOrder> sweeps,
        ChainOptions? chain = null
    )
    {
        if (core is not { Grid: { } grid, Identity: { } identity, Verifier: { } verifier })
            throw new AgentStartException(
                "--wallet needs pins: without them, a relay could give your customers its own addresses",
                $"name the pins file in {GridPins.Variable}"
            );

        var ownCalls = new OwnCalls(grid, identity, verifier, chain?.Node is null ? null : OpenGuard(host, core, chain));
        var verifying = new VerifyingTransport(new GridTransport(grid), grid, verifier, identity, (_, _) => { });
        var routes = new RestRoutes(OperationTable.All.Where(IsServed), new WalletTransport(verifying, ownCalls, core.Log), grid.Wallet);
        host.ServeHttp(new HttpFrontEnd("wallet", address, routes.AnswerAsync) { TakesGet = true });
        foreach (var (account, order) in sweeps)
            host.Run(new SweepLoop(ownCalls, account, order, core.Time, core.Log).RunAsync);
    }

    /// <summary>Reads a sweep's order, as REST takes it.</summary>
    public static Outcome<SweepOrder> ReadSweepOrder(ReadOnlyMemory<byte> json) =>
        RequestBody.Parse(new ReadOnlySequence<byte>(json), OperationJson.Body<SweepOrder>());

    private static SecondCallGuard OpenGuard(AgentHost host, AgentCore core, ChainOptions chain)
    {
        var directory = Path.Combine(core.StateDirectory, "wallet");
        var pin = new Ethereum.ChainPin(chain, directory, core.Time, _ => { });
        host.Own(pin);
        return new SecondCallGuard(pin, directory, core.Time, core.Log);
    }

    private static bool IsServed(IOperation operation) => Resources.Contains(operation.Route.Template.Split('/')[1]);

    private sealed class GridTransport(IVaultGrid grid) : IOperationTransport
    {
        public Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
            Operation<TArguments, TAnswer> operation,
            TArguments arguments,
            CancellationToken cancellationToken
        )
            where TArguments : notnull
            where TAnswer : notnull => operation.Call(grid, arguments, cancellationToken);
    }
}
