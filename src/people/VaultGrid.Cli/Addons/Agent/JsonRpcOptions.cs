using System.Net;
using VaultGrid.Agent;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Chain;
using VaultGrid.Cli.Dpk;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Agents;

/// <summary>The options of the Ethereum front end.</summary>
internal sealed class JsonRpcOptions : FrontEndOptions
{
    private const string NodeVariable = "VAULTGRID_CHAIN_NODE";

    private readonly Option<IPEndPoint?> _address = ListenOption.Create("--ethereum", "Serve Ethereum's JSON-RPC here");
    private readonly Option<string[]> _keys = Inputs.Optional<string[]>(
        "--key KEY[@PAIR]",
        "An account of --ethereum: the key, and the path or master key's version unless that is the usual choice; may be given again"
    );
    private readonly Option<string?> _node = Inputs.Optional(
        "--chain-node URL",
        "Your own node of an EVM chain, through which --ethereum sends, and with which --wallet pays no id twice; "
            + $"a URL with an API key is better given in {NodeVariable}"
    );
    private readonly Option<ulong?> _chain = Inputs.Optional<ulong?>(
        "--chain-id N",
        "The only chain that --ethereum signs transactions for [default: the chain that the blockchain node names at first contact]"
    );
    private readonly Option<string> _maxFee = DpkInputs.Ether(
        "--max-fee",
        "The most that a transaction of --ethereum may pay for gas, in the chain's coin",
        EtherAmount.ToEther(EthereumOptions.DefaultMaxFee)
    );

    private Option? _otherUser;

    /// <summary>Lets another front end use the options of the chain's node.</summary>
    public void ShareChainWith(FrontEndOptions other) => _otherUser = other.All.First();

    public ChainOptions ChainOf(Invocation run)
    {
        if (run.Get(_chain) is 0 or > EthereumChain.MaxNumber)
            throw CommandEndedException.Usage($"--chain-id is 1 to {EthereumChain.MaxNumber}");
        return new() { Node = NodeOf(run.Get(_node) ?? Environment.GetEnvironmentVariable(NodeVariable)), ChainId = run.Get(_chain) };
    }

    public override void AddTo(AgentHost host, AgentCore core, Invocation run)
    {
        if (run.Get(_address) is not { } address)
        {
            Option[] shared = _otherUser is not null && run.IsGiven(_otherUser) ? [_node, _chain] : [];
            if (All.Except(shared).FirstOrDefault(run.IsGiven) is { } stray)
                throw CommandEndedException.Usage($"{stray.Name} goes with --ethereum");
            return;
        }

        if (run.Get(_keys) is not { Length: > 0 } keys)
            throw CommandEndedException.Usage("--ethereum needs --key, such as --key 1/treasury");
        var chain = ChainOf(run);
        var options = new EthereumOptions(address, [.. keys.Select(AccountOf)])
        {
            Node = chain.Node,
            ChainId = chain.ChainId,
            MaxFee = run.Wei(_maxFee),
        };
        if (options is { Node: null, ChainId: null })
            throw CommandEndedException.Usage("--ethereum needs --chain-node", "or --chain-id alone, to sign without sending");
        EthereumFrontEnd.AddTo(host, core, options);
    }

    // The message leaves the text out: it may hold an API key.
    private static NodeSettings? NodeOf(string? text) =>
        string.IsNullOrEmpty(text) ? null
        : Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" ? new NodeSettings { Url = url }
        : throw CommandEndedException.Usage("--chain-node takes a URL that begins with http:// or https://");

    private OfferedAccount AccountOf(string text)
    {
        var (key, place) = KeyPlace.Split(text).OrUsage(_keys);
        _ = Client.KeyReference.Parse(key).OrUsage(_keys);
        return new OfferedAccount(key, place);
    }
}
