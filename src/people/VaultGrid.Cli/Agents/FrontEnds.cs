using VaultGrid.Agent;

namespace VaultGrid.Cli.Agents;

/// <summary>The options of one front end of the agent.</summary>
internal interface IFrontEndOptions
{
    /// <summary>Its options; the first one switches it on.</summary>
    IEnumerable<Option> All { get; }

    /// <summary>Registers the front end if it was asked for. It must not call the grid, which may be down.</summary>
    void AddTo(AgentHost host, AgentCore core, Invocation run);
}

internal static class FrontEnds
{
    public static IReadOnlyList<IFrontEndOptions> Create() =>
        [
            // In the order of '--help'.
            new Pkcs11Options(),
            new JsonRpcOptions(),
            new KmsOptions(),
        ];
}
