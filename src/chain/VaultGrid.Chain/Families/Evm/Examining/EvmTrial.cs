namespace VaultGrid.Chain.Evm;

/// <summary>The calls of <see cref="EvmNeeds"/> at one node.</summary>
internal sealed class EvmTrial(RpcNode node, ChainSettings settings, CancellationToken end)
{
    // Well beyond the 128 states that geth keeps.
    public const ulong OldDepth = 1000;

    // Behind a gateway, the next call may reach a node that lacks the newest blocks.
    private const ulong SettledDepth = 2;

    private const int InvalidParameters = -32602;

    /// <summary>An address without code or key, above those of precompiles and system contracts.</summary>
    public static readonly EthereumAddress Nobody = new("vaultgrid-node-check"u8);

    private static readonly string NoTransaction = Hex.Encode(new byte[Hash256.Length]);

    // Creation code that returns the NUMBER of the block in which it runs.
    private static readonly EvmCall NumberCall = new(null, Convert.FromHexString("4360005260206000f3"));

    private ulong? _height;
    private ulong? _finalised;
    private StateTrial? _recent;

    public ChainSettings Settings => settings;

    public StateTrial Recent => _recent ?? throw ProbeException.Lacks("block");

    private ulong Height => _height ?? throw ProbeException.Lacks("height");

    private Hash256? Transaction => Recent.Block.Spends is [var first, ..] ? first.Transaction : null;

    public Task CallAsync(string method, params JsonNode?[] parameters) => node.CallAsync(method, parameters);

    public async Task<UInt256> ReadNumberAsync(string method, params JsonNode?[] parameters) =>
        (await node.CallAsync(method, parameters)).Number();

    public async Task<byte[]> ReadBytesAsync(string method, params JsonNode?[] parameters) =>
        (await node.CallAsync(method, parameters)).Bytes();

    public async Task ReadHeightAsync(string method) => _height = (await node.CallAsync(method)).Count();

    public async Task ReadFinalisedAsync() => _finalised = await EvmChain.FinalisedOfAsync(node);

    // The newest blocks come last, for a quiet chain.
    public async Task FindSampleAsync()
    {
        var numbers = BlocksFrom(Back(SampleBlock.MaxSearched - 1)).Reverse().OrderBy(number => number > Back(SettledDepth));
        _recent = new(node, await SampleBlock.FindAsync(node, numbers, end));
    }

    /// <summary>On a quiet chain, only an old block can show that a node gives the newest balances for every block.</summary>
    public async Task ReadOldStateAsync(NodeNeed recentBalances)
    {
        if (_recent is null)
            throw ProbeException.Lacks("block");
        var old = await SampleBlock.FindAsync(node, BlocksFrom(Back(OldDepth)), end);
        var state = new StateTrial(node, old);
        try
        {
            await state.ReadBalancesAsync();
        }
        catch (ProbeException failure) when (failure.Result == ProbeResult.Wrong)
        {
            if (await state.GivesNewestBalancesAsync())
                throw new ProbeException(failure.Result, failure.Message) { Blames = recentBalances };
            throw;
        }
    }

    public Task ReadFinalStateAsync(string method)
    {
        var final = settings.Confirmations is { } needed ? Back((ulong)needed - 1) : _finalised;
        return ReadNumberAsync(method, $"{Nobody}", EvmJson.Quantity(final ?? throw ProbeException.Lacks("final block")));
    }

    /// <summary>Also finds a node that runs every call in its newest block where no transaction shows that.</summary>
    public async Task CallAtNumberAsync(string method)
    {
        // Some nodes run a call as part of the next block, and on Arbitrum the number is one of Ethereum's.
        var asked = Back(SettledDepth);
        var answer = await node.TryCallAsync(method, NumberCall.ToJson(), EvmJson.Quantity(asked));
        if (answer?.Bytes().Length == UInt256.Size && answer.Value.Count() is var ran && ran > asked + 1 && ran < Height + OldDepth)
            throw ProbeException.Wrong($"it ran a call for block {asked} in block {ran}");
        await Recent.CallAsync();
    }

    /// <summary>Sends an empty list, which is no transaction on any chain. A node that tried to read it takes transactions.</summary>
    public async Task SendNothingAsync(string method)
    {
        try
        {
            await node.CallAsync(method, "0xc0");
        }
        catch (NodeException failure) when (failure is { IsForbidden: false, Error: { } error })
        {
            if (error.Code != InvalidParameters && !error.Says("rlp", "decod", "invalid", "short", "pars", "serializ", "marshal", "type"))
                throw new ProbeException(ProbeResult.Untried, $"its answer to an empty transaction may be a ban: {error.Message}");
        }
    }

    public async Task ReadTransactionAsync(string method)
    {
        var answer = await node.CallAsync(method, Transaction?.ToString() ?? NoTransaction);
        ExpectSample("transaction", [answer.OrNull()?.Hash("hash")]);
    }

    public async Task ReadReceiptAsync(string method)
    {
        var receipt = await node.ReadAsync(method, ReceiptSummary.Read, Transaction?.ToString() ?? NoTransaction);
        ExpectSample("receipt", [receipt?.Transaction]);
    }

    public async Task ReadReceiptsAsync(string method)
    {
        var receipts = await node.ReadAsync(method, (ref json) => json.Items(ReceiptSummary.Read), $"{Recent.Block.Hash}");
        ExpectSample("receipt", receipts?.Select(receipt => receipt?.Transaction) ?? []);
    }

    // Older nodes name no transaction in a trace.
    public async Task TraceBlockAsync(string method)
    {
        // The watcher traces no empty block, so only a ban is looked for then.
        var hash = Transaction is null ? NoTransaction : $"{Recent.Block.Hash}";
        var traces = await TraceAsync(method, (ref json) => json.Items(CallTrace.ReadItem), hash);
        ExpectSample("trace", traces?.OfType<CallTrace>().Select(trace => trace.Transaction ?? Transaction) ?? []);
    }

    public async Task TraceTransactionAsync(string method)
    {
        var trace = await TraceAsync(method, CallTrace.Read, Transaction?.ToString() ?? NoTransaction);
        ExpectSample("trace", trace is null ? [] : [Transaction]);
    }

    private async Task<T?> TraceAsync<T>(string method, ResultReader<T> read, string hash)
        where T : class
    {
        try
        {
            return await node.ReadAsync(method, read, hash, BlockTraces.Tracer);
        }
        catch (NodeException failure) when (Transaction is null && failure is { IsForbidden: false, Error: not null })
        {
            throw new ProbeException(ProbeResult.Untried, $"no transaction was found to trace ({failure.Message})");
        }
        catch (FormatException)
        {
            throw new ProbeException(ProbeResult.Missing, "its traces aren't those of callTracer");
        }
    }

    private void ExpectSample(string part, IEnumerable<Hash256?> given)
    {
        if (Transaction is null)
            throw SampleBlock.NothingToCompare();
        if (!given.Contains(Transaction))
            throw new ProbeException(
                ProbeResult.Missing,
                $"it has no {part} for {Transaction}, which is in its block {Recent.Block.Number}"
            );
    }

    private ulong Back(ulong depth) => Height - Math.Min(Height, depth);

    private IEnumerable<ulong> BlocksFrom(ulong first)
    {
        for (var number = first; number <= Height; number++)
            yield return number;
    }
}
