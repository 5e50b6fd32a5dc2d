namespace VaultGrid.Chain.Evm;

/// <summary>
/// An EVM chain as a quorum of its nodes tells it. A node's fault is never an exception: any call may be refused with
/// <c>chain.unavailable</c>, <c>chain.disputed</c>, <c>chain.mismatch</c> or <c>chain.refused</c>. Keep one for each chain; any number of
/// threads may use it.
/// </summary>
public sealed partial class EvmChain : IDisposable
{
    private readonly NodeSet _nodes;
    private readonly StageWatch _watch;
    private readonly GasMargins _margins;
    private readonly TimeProvider _time;

    /// <summary>A client; no node is asked yet.</summary>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are Bitcoin's.</exception>
    public EvmChain(ChainSettings settings, TimeProvider? time = null)
        : this(settings, time ?? TimeProvider.System, handler: null) { }

    /// <summary>
    /// A client that calls its nodes through <paramref name="handler"/>, which it never disposes. With null it makes its own connections.
    /// </summary>
    /// <remarks>The handler sees the nodes' API keys, so it should neither follow redirects nor record addresses.</remarks>
    /// <exception cref="ArgumentException">The settings have a <see cref="ChainSettings.Fault"/>, or are Bitcoin's.</exception>
    public EvmChain(ChainSettings settings, TimeProvider time, HttpMessageHandler? handler)
    {
        ArgumentNullException.ThrowIfNull(settings);
        ArgumentNullException.ThrowIfNull(time);
        (Settings, ChainId) = (settings, settings.ChainId ?? throw new ArgumentException("An EVM chain has a ChainId.", nameof(settings)));
        _nodes = new NodeSet(settings, IdentifyAsync, time, new EvmHeadReader((ulong)settings.MaxLag), handler);
        _watch = new StageWatch(settings.PollInterval, time);
        _margins = new GasMargins(this, time);
        _logRange = (ulong)settings.LogRange;
        _time = time;
    }

    /// <summary>Its settings.</summary>
    public ChainSettings Settings { get; }

    /// <summary>The chain's id.</summary>
    public ulong ChainId { get; }

    internal EvmProfile Profile => EvmProfile.Of(Settings) ?? EvmProfile.Ethereum;

    /// <summary>The id of the chain that a node says it is on, for a caller that has no other source of it.</summary>
    public static async Task<Outcome<ulong>> AskChainIdAsync(NodeSettings node, TimeProvider time, CancellationToken cancellationToken)
    {
        // Settings must name some chain. Nothing compares it here.
        using var nodes = new NodeSet(new ChainSettings { ChainId = 1, Nodes = [node] }, _ => Task.CompletedTask, time);
        return (await nodes.AnyAsync(async one => (await one.CallAsync("eth_chainId")).Count(), cancellationToken)).Then<ulong>(id =>
            id is > 0 and <= EthereumChain.MaxNumber
                ? id
                : new Refusal(RefusalCode.ChainMismatch, $"the blockchain node names the chain id {id}")
        );
    }

    /// <summary>The number of the newest block that a quorum has.</summary>
    public Task<Outcome<ulong>> HeightAsync(CancellationToken cancellationToken = default) =>
        _nodes.HeightAsync(node => HeightOfAsync(node, BlockTag.Latest), cancellationToken);

    /// <summary>A cheaper <see cref="HeightAsync"/> that believes syncing nodes too. Use it only to notice a new block.</summary>
    public Task<Outcome<ulong>> GlimpseHeightAsync(CancellationToken cancellationToken = default) =>
        _nodes.GlimpseHeightAsync(node => HeightOfAsync(node, BlockTag.Latest), cancellationToken);

    /// <summary>
    /// The number of the newest final block (<see cref="ChainSettings.Confirmations"/>); <c>chain.unknown</c> where the nodes name none.
    /// </summary>
    public async Task<Outcome<ulong>> FinalHeightAsync(CancellationToken cancellationToken = default)
    {
        if (Settings.Confirmations is { } needed)
            return (await HeightAsync(cancellationToken)).Then<ulong>(height => height - Math.Min(height, (ulong)needed - 1));
        if ((await _nodes.GatherAsync(FinalisedOfAsync, cancellationToken)).Is(out var poll, out var refusal))
            return poll.AtLeast(height => height);
        if (refusal.Code != RefusalCode.ChainUnknown)
            return refusal;
        return refusal with
        {
            Detail =
                $"the blockchain nodes name no finalised block ({refusal.Detail}): if the chain has none, set Confirmations in its settings",
        };
    }

    /// <summary>
    /// The hash that a quorum names for a block, whatever the chain's header format; <c>chain.unknown</c> where there is no such block.
    /// </summary>
    public Task<Outcome<Hash256>> BlockHashAsync(ulong number, CancellationToken cancellationToken = default) =>
        _nodes.AgreeAsync(async node => (await BlockOfAsync(node, BlockTag.At(number))).Hash("hash"), hash => hash, cancellationToken);

    /// <summary>
    /// A header that a quorum agrees on; <c>chain.proof</c> where its hash isn't that of its fields, <c>chain.unknown</c> where there is no
    /// such block.
    /// </summary>
    public Task<Outcome<BlockHeader>> HeaderAsync(BlockTag at = default, CancellationToken cancellationToken = default) =>
        AgreeAtAsync(at, async (node, block) => BlockHeader.Of(await BlockOfAsync(node, block)), header => header, cancellationToken);

    /// <summary>Calls any other method, on the first node that answers. Nothing is compared, and the call may be repeated.</summary>
    public Task<Outcome<JsonElement>> AskAsync(string method, JsonArray parameters, CancellationToken cancellationToken = default) =>
        _nodes.AnyAsync(node => node.CallAsync(method, [.. parameters.Select(parameter => parameter?.DeepClone())]), cancellationToken);

    /// <summary>The same for a caller that passes the answer on: a node's error is an answer too.</summary>
    public Task<Outcome<NodeAnswer>> ForwardAsync(string method, JsonArray parameters, CancellationToken cancellationToken = default) =>
        _nodes.AnyAsync(node => NodeAnswer.AskAsync(node, method, parameters), cancellationToken);

    /// <summary>Tries <see cref="EvmNeeds"/> at each node, for at most 20 seconds. It changes nothing there.</summary>
    public Task<ChainExamination> ExamineAsync(CancellationToken cancellationToken = default)
    {
        var heads = new EvmHeadReader((ulong)Settings.MaxLag);
        var examiner = new NodeExaminer<EvmTrial>(EvmNeeds.Probes, (node, end) => new(node, Settings, end), IdentifyAsync, heads, Settings);
        return examiner.ExamineAsync(_nodes, _time, cancellationToken);
    }

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _nodes.Dispose();

    private static async Task<ulong> HeightOfAsync(RpcNode node, BlockTag at) =>
        at == BlockTag.Latest ? (await node.CallAsync("eth_blockNumber")).Count() : (await BlockOfAsync(node, at)).Count("number");

    private static async Task<JsonElement> BlockOfAsync(RpcNode node, BlockTag at)
    {
        var lack = at.Number is { } number ? $"it has no block {number}" : $"it has no {at} block";
        try
        {
            var answer = (await node.CallAsync("eth_getBlockByNumber", at.ToString(), false)).OrNull();
            if (answer is { } block && (at.Number is null || block.Count("number") == at.Number))
                return block;
        }
        catch (NodeException failure) when (failure.Error is { LacksState: true })
        {
            lack = $"{lack}: {failure.Message}";
        }

        throw new NodeException(RefusalCode.ChainUnknown, lack);
    }

    internal static async Task<ulong> FinalisedOfAsync(RpcNode node)
    {
        // A new chain with Ethereum's consensus finalises its first block after four epochs.
        const ulong FirstFinality = 4 * 32;
        try
        {
            var finalised = await HeightOfAsync(node, BlockTag.Finalized);
            if (finalised > 0)
                return finalised;
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused)
        {
            // Nodes that don't know the tag call it an invalid argument, in any words.
            throw new NodeException(RefusalCode.ChainUnknown, failure.Message);
        }

        var height = await HeightOfAsync(node, BlockTag.Latest);
        if (height > FirstFinality)
            throw new NodeException(RefusalCode.ChainUnknown, $"it has finalised none of {height} blocks");
        return 0;
    }

    private static async Task<T> StateOfAsync<T>(RpcNode node, BlockTag at, Func<RpcNode, BlockTag, Task<T>> question)
    {
        try
        {
            return await question(node, at);
        }
        catch (NodeException failure) when (failure.Error is { LacksState: true })
        {
            if (at == BlockTag.Latest || at == BlockTag.Pending)
                throw new NodeException(RefusalCode.ChainUnavailable, $"it doesn't have the newest state yet ({failure.Message})");

            var block = at.Number is { } number ? $"block {number}" : $"the {at} block";
            var words = $"it doesn't have the state of {block} ({failure.Message}): ask about a recent block, or add an archive node";
            throw new NodeException(RefusalCode.ChainRefused, words);
        }
    }

    private async Task IdentifyAsync(RpcNode node)
    {
        var id = (await node.CallAsync("eth_chainId")).Count();
        if (id != ChainId)
            throw new NodeException(
                RefusalCode.ChainMismatch,
                $"it is on the chain {EthereumChain.Label(id)}, not on {EthereumChain.Label(ChainId)}"
            );
    }

    /// <summary>Honest nodes differ while a new block spreads. Then they are asked again, about a block that a quorum has.</summary>
    private async Task<Outcome<T>> AgreeAtAsync<T>(
        BlockTag at,
        Func<RpcNode, BlockTag, Task<T>> question,
        Func<T, object> identity,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        var answer = await AskAtAsync(at);
        if (answer.Refusal?.Code != RefusalCode.ChainDisputed || at.Number is not null || at == BlockTag.Pending)
            return answer;
        if (!(await _nodes.HeightAsync(node => HeightOfAsync(node, at), cancellationToken)).Is(out var height, out var refusal))
            return refusal;

        // A node that is adding a block may answer for its newest one from the state after it. Afterwards that block has its own state.
        answer = await AskAtAsync(BlockTag.At(height));
        return answer.Refusal?.Code == RefusalCode.ChainDisputed ? await AskAtAsync(BlockTag.At(height)) : answer;

        Task<Outcome<T>> AskAtAsync(BlockTag block) =>
            _nodes.AgreeAsync(node => StateOfAsync(node, block, question), identity, cancellationToken);
    }
}
