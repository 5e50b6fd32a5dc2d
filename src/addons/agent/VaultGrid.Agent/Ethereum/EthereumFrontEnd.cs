namespace VaultGrid.Agent.Ethereum;

/// <summary>Ethereum's JSON-RPC in front of the agent's keys (docs/more/agent.md).</summary>
public static class EthereumFrontEnd
{
    // Six blobs in hex, with their proofs.
    private const int BodyLimit = 2 * 1024 * 1024;

    /// <summary>Adds the front end to a host. Neither the grid nor the node has to be up.</summary>
    public static void AddTo(AgentHost host, AgentCore core, EthereumOptions options)
    {
        ArgumentNullException.ThrowIfNull(host);
        ArgumentNullException.ThrowIfNull(core);
        ArgumentNullException.ThrowIfNull(options);

        var directory = Path.Combine(core.StateDirectory, "ethereum");
        var accounts = new EthereumAccounts(core, options.Accounts);
        var chain = new ChainPin(options, directory, core.Time, core.Log);
        var recent = new RecentPayments(directory, core.Time, core.Log);
        var senders = new AccountSenders(core, recent, directory);
        var methods = new EthereumMethods(
            accounts,
            chain,
            new MessageSigner(core, accounts),
            new TransactionSigner(core, senders, recent),
            senders
        );

        var wait = core.Waits.Patience;
        var endpoint = new JsonRpcEndpoint(methods.AnswerAsync, core.Time) { KeepsAlive = wait > TimeSpan.Zero };
        host.ServeHttp(new HttpFrontEnd("ethereum", options.Address, endpoint.AnswerAsync) { BodyLimit = BodyLimit, Wait = wait });
        host.Own(new SendFollower(core, accounts, chain, senders));
        host.Own(chain);
    }
}
