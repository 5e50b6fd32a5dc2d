using VaultGrid.Agent;

namespace VaultGrid.Cli.Agents;

/// <summary>The options of one front end of the agent. The first one switches it on.</summary>
internal abstract class FrontEndOptions : OptionGroup
{
    /// <summary>Registers the front end if it was asked for. It must not call the grid, which may be down.</summary>
    public abstract void AddTo(AgentHost host, AgentCore core, Invocation run);
}

internal static class FrontEnds
{
    public static IReadOnlyList<FrontEndOptions> Create()
    {
        var ethereum = new JsonRpcOptions();
        var wallet = new WalletRestOptions(ethereum.ChainOf);
        ethereum.ShareChainWith(wallet);

        // In the order of '--help'.
        return [wallet, new Pkcs11Options(), ethereum, new KmsOptions()];
    }
}
