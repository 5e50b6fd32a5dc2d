namespace VaultGrid.Chain.Evm;

/// <summary>
/// An EVM chain as a quorum of its nodes tells it. A node's fault is never an exception: any call may be refused with <c>chain.unavailable</c>, <c>chain.disputed</c>, <c>chain.mismatch</c> or
/// <c>chain.refused</c>. Keep one for each chain; any number of threads may use it.
/// </summary>
public sealed partial class EvmChain : IDisposable
{
    private readonly NodeSet _nodes;
    private readonly StageWatch _watch;

    /// <summary>A client; no node is asked yet.</summary>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are Bitcoin's.</exception>
    public EvmChain(ChainSettings settings, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(settings);
        (Settings, ChainId) = (settings, settings.ChainId ?? throw new ArgumentException("An EVM chain has a ChainId.", nameof(settings)));
        _nodes = new NodeSet(settings, IdentifyAsync, time ??= TimeProvider.System);
        _watch = new StageWatch(settings.PollInterval, time);
        _logRange = (ulong)settings.LogRange;
    }

    /// <summary>Its settings.</summary>
    public ChainSettings Settings { get; }

    /// <summary>The chain's id.</summary>
    public ulong ChainId { get; }

    /// <summary>The number of the newest block that a quorum has.</summary>
    public Task<Outcome<ulong>> HeightAsync(CancellationToken cancellationToken = default) => _nodes.HeightAsync(node => HeightOfAsync(node, BlockTag.Latest), cancellationToken);

    /// <summary>The number of the newest final block (<see cref="ChainSettings.Confirmations"/>).</summary>
    public async Task<Outcome<ulong>> FinalHeightAsync(CancellationToken cancellationToken = default)
    {
        if (Settings.Confirmations is { } needed) return (await HeightAsync(cancellationToken)).Then<ulong>(height => height - Math.Min(height, (ulong)needed - 1));
        if ((await _nodes.GatherAsync(node => HeightOfAsync(node, BlockTag.Finalized), cancellationToken)).Is(out var poll, out var refusal)) return poll.AtLeast(height => height);
        return refusal.Code.IsRetriable() ? refusal : refusal with { Detail = $"{refusal.Detail}; a chain that finalises no blocks needs Confirmations in its settings" };
    }

    /// <summary>A header that a quorum agrees on; <c>chain.proof</c> where its hash isn't that of its fields, <c>chain.unknown</c> where there is no such block.</summary>
    public Task<Outcome<BlockHeader>> HeaderAsync(BlockTag at = default, CancellationToken cancellationToken = default) =>
        AgreeAtAsync(at, async (node, block) => BlockHeader.Of(await BlockOfAsync(node, block)), header => header, cancellationToken);

    /// <summary>Calls any other method, on the first node that answers. Nothing is compared, and the call may be repeated.</summary>
    public Task<Outcome<JsonElement>> AskAsync(string method, JsonArray parameters, CancellationToken cancellationToken = default) =>
        _nodes.AnyAsync(node => node.CallAsync(method, [.. parameters.Select(parameter => parameter?.DeepClone())]), cancellationToken);

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _nodes.Dispose();

    private static async Task<ulong> HeightOfAsync(RpcNode node, BlockTag at) =>
        at == BlockTag.Latest ? (await node.CallAsync("eth_blockNumber")).Count() : (await BlockOfAsync(node, at)).Count("number");

    private static async Task<JsonElement> BlockOfAsync(RpcNode node, BlockTag at) =>
        (await node.CallAsync("eth_getBlockByNumber", at.ToString(), false)).OrNull() is { } block && (at.Number is null || block.Count("number") == at.Number)
            ? block
            : throw new NodeException(RefusalCode.ChainUnknown, at.Number is { } number ? $"it has no block {number}" : $"it has no {at} block");

    private async Task IdentifyAsync(RpcNode node)
    {
        var id = (await node.CallAsync("eth_chainId")).Count();
        if (id != ChainId) throw new NodeException(RefusalCode.ChainMismatch, $"it is on the chain {EthereumChain.Label(id)}, not on {EthereumChain.Label(ChainId)}");
    }

    /// <summary>Honest nodes differ while a new block spreads. Then they are asked again, about a block that a quorum has.</summary>
    private async Task<Outcome<T>> AgreeAtAsync<T>(BlockTag at, Func<RpcNode, BlockTag, Task<T>> question, Func<T, object> identity, CancellationToken cancellationToken)
        where T : notnull
    {
        var answer = await _nodes.AgreeAsync(node => question(node, at), identity, cancellationToken);
        if (answer.Refusal?.Code != RefusalCode.ChainDisputed || at.Number is not null || at == BlockTag.Pending) return answer;
        if (!(await _nodes.HeightAsync(node => HeightOfAsync(node, at), cancellationToken)).Is(out var height, out var refusal)) return refusal;
        return await _nodes.AgreeAsync(node => question(node, BlockTag.At(height)), identity, cancellationToken);
    }
}
