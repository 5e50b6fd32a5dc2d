using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>The chain that the front end signs for, and its node if it has one. Thread-safe.</summary>
internal sealed class AgentChain : IDisposable
{
    private static readonly TimeSpan FeeAge = TimeSpan.FromSeconds(1);

    private readonly EvmChain? _node;
    private readonly SharedCall<Outcome<GasFees>> _fees = new() { OnThreadPool = true };
    private readonly Freshness _feeFreshness;

    public AgentChain(ulong id, ChainOptions options, TimeProvider time)
    {
        (Id, MaxFee) = (id, options.MaxFee);
        if (options.Node is { } node)
            _node = new EvmChain(
                new ChainSettings
                {
                    ChainId = id,
                    Nodes = [node],
                    Timeout = options.NodeTimeout,
                },
                time
            );
        _feeFreshness = Freshness.NoOlderThan(FeeAge, time);
    }

    public ulong Id { get; }

    /// <inheritdoc cref="ChainOptions.MaxFee"/>
    public UInt256 MaxFee { get; }

    public Outcome<EvmChain> Node =>
        _node is null
            ? new Refusal(RefusalCode.InputUnsupported, "this needs a blockchain node: start the agent with --chain-node")
            : _node;

    /// <summary>What to offer for gas now.</summary>
    public Task<Outcome<GasFees>> FeesAsync(CancellationToken cancellationToken)
    {
        return _fees.RunAsync(ReadAsync, _feeFreshness).WaitAsync(cancellationToken);

        async Task<Outcome<GasFees>> ReadAsync() =>
            Node.Is(out var client, out var refusal) ? await client.FeesAsync(cancellationToken: CancellationToken.None) : refusal;
    }

    /// <summary>The node's result, or its error with the data that libraries decode.</summary>
    public async Task<RpcResult<JsonElement>> AskAsync(string method, JsonArray parameters, CancellationToken cancellationToken)
    {
        if (
            !Node.Is(out var node, out var refusal)
            || !(await node.ForwardAsync(method, parameters, cancellationToken)).Is(out var answer, out refusal)
        )
            return refusal;
        return answer.Error is { } error ? RpcError.Of(error) : answer.Result;
    }

    /// <summary>True if the node shows a transaction, in its pool or in a block. False proves nothing.</summary>
    public async Task<bool> ShowsAsync(Hash256 transaction) =>
        (await AskAsync("eth_getTransactionByHash", [(JsonNode)transaction.ToString()], CancellationToken.None)).Is(out var found, out _)
        && found.ValueKind == JsonValueKind.Object;

    public void Dispose() => _node?.Dispose();
}
