using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LocalGrid;

/// <summary>
/// An EVM chain on this machine's loopback: Foundry's anvil. A block is final two blocks later. What fails throws
/// <see cref="LocalGridException"/>.
/// </summary>
public sealed class LocalChain : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    private readonly SemaphoreSlim _sender = new(1);
    private readonly AnvilQueue _queue;

    private LocalChain(LocalProcess process, int port, ulong chainId)
    {
        (Process, Url, ChainId) = (process, new Uri($"http://127.0.0.1:{port}/"), chainId);

        // Mining and minting must not be repeated.
        var once = Settings();
        once.Retries = 0;
        Client = new EvmChain(once);
        _queue = new AnvilQueue(Client);
    }

    /// <summary>True where anvil is on this machine.</summary>
    public static bool IsInstalled => Anvil.Find() is not null;

    /// <summary>Its JSON-RPC endpoint.</summary>
    public Uri Url { get; }

    /// <summary>The chain's id.</summary>
    public ulong ChainId { get; }

    /// <summary>A client of it.</summary>
    public EvmChain Client { get; }

    /// <summary>The node.</summary>
    public LocalProcess Process { get; }

    /// <summary>Starts a chain, with its log in <paramref name="directory"/>. It ends with this process at the latest.</summary>
    public static async Task<LocalChain> StartAsync(
        string directory,
        LocalChainOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        options ??= new();
        var program = Anvil.Find()
            ?? throw new LocalGridException(
                $"a local chain needs Foundry's anvil: run 'eng/setup chain', put it on the PATH, or name it in {Anvil.Variable}"
            );
        if (options.Port != 0)
            FreePort.Demand(options.Port, "the local chain");
        var port = options.Port == 0 ? FreePort.Take() : options.Port;
        DurableFile.CreateDirectory(directory);
        var chain = new LocalChain(
            new LocalProcess("local chain", program, Anvil.Arguments(directory, port, options), Path.Combine(directory, "chain.log"))
            {
                // Anvil saves its state when it is asked to stop. A chain that went back would contradict the wallet's books.
                OrphanSignal = options.KeepsState ? "TERM" : "KILL",
            },
            port,
            options.ChainId
        );
        try
        {
            await chain.Process.StartAsync().ConfigureAwait(false);
            await chain
                .Process.WaitAsync(
                    async token => (await chain.Client.HeightAsync(token).ConfigureAwait(false)).Refusal is null,
                    Patience,
                    cancellationToken
                )
                .ConfigureAwait(false);

            // anvil has no state to prove of blocks from before its start, so the finalised block must be a later one.
            await chain.MineAsync(3, cancellationToken).ConfigureAwait(false);
            return chain;
        }
        catch
        {
            await chain.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>New settings for a client of this chain.</summary>
    public ChainSettings Settings() =>
        new()
        {
            ChainId = ChainId,
            Nodes = [new() { Url = Url }],
            PollInterval = TimeSpan.FromMilliseconds(25),
            Timeout = Patience,
        };

    /// <summary>Sets an account's balance.</summary>
    public async Task FundAsync(EthereumAddress address, UInt256 wei, CancellationToken cancellationToken = default)
    {
        await AskAsync("anvil_setBalance", [address.ToString(), Abi.Word(wei).ToString()], cancellationToken).ConfigureAwait(false);

        // Until the next block, the state isn't the one of the newest header, and proofs fail.
        if ((await AskAsync("anvil_getAutomine", [], cancellationToken).ConfigureAwait(false)).GetBoolean())
            await MineAsync(1, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Mines blocks now.</summary>
    public Task MineAsync(int blocks = 1, CancellationToken cancellationToken = default) =>
        AskAsync("anvil_mine", [blocks], cancellationToken);

    /// <summary>With false, transactions wait in the pool until <see cref="MineAsync"/>.</summary>
    public Task AutomineAsync(bool isOn, CancellationToken cancellationToken = default) =>
        AskAsync("evm_setAutomine", [isOn], cancellationToken);

    /// <summary>Replaces the newest blocks with empty ones; their transactions are forgotten.</summary>
    public Task ReorganiseAsync(int depth, CancellationToken cancellationToken = default) =>
        AskAsync("anvil_reorg", [depth, new JsonArray()], cancellationToken);

    /// <summary>Deploys an ERC-20 token that anybody can mint.</summary>
    public async Task<Asset> DeployTokenAsync(string symbol, int decimals, CancellationToken cancellationToken = default)
    {
        var receipt = await TransactAsync(PlayToken.Creation(symbol, decimals), cancellationToken).ConfigureAwait(false);
        return new Asset(symbol, decimals, receipt.Contract);
    }

    /// <summary>Gives an account more of a token from <see cref="DeployTokenAsync"/>.</summary>
    public Task<Receipt> MintAsync(Asset token, EthereumAddress address, UInt256 amount, CancellationToken cancellationToken = default) =>
        TransactAsync(PlayToken.Minting(token, address, amount), cancellationToken);

    /// <summary>Has one of anvil's own accounts make a call, the first unless the call names another, and waits for its block.</summary>
    public async Task<Receipt> TransactAsync(EvmCall call, CancellationToken cancellationToken = default)
    {
        // anvil gives the same nonce to calls that arrive together.
        await _sender.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var hash = Hash256.Parse(
                (await AskAsync("eth_sendTransaction", [call.ToJson()], cancellationToken).ConfigureAwait(false)).ToString()
            );
            return Demand(
                await Client.WaitAsync(hash, TransactionStage.Included, Patience, null, cancellationToken).ConfigureAwait(false),
                "a transaction"
            ).Receipt!;
        }
        finally
        {
            _sender.Release();
        }
    }

    /// <summary>Calls any method of the node.</summary>
    public Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters) =>
        AskAsync(method, new JsonArray(parameters), CancellationToken.None);

    /// <summary>Stops the node.</summary>
    public async ValueTask DisposeAsync()
    {
        await Process.DisposeAsync().ConfigureAwait(false);
        await _queue.DisposeAsync().ConfigureAwait(false);
        Client.Dispose();
        _sender.Dispose();
    }

    private static T Demand<T>(Outcome<T> outcome, string what)
        where T : notnull =>
        outcome.Is(out var value, out var refusal)
            ? value
            : throw new LocalGridException($"{what} failed on the local chain: {refusal.Detail}");

    private async Task<JsonElement> AskAsync(string method, JsonArray parameters, CancellationToken cancellationToken) =>
        Demand(await Client.AskAsync(method, parameters, cancellationToken).ConfigureAwait(false), method);
}
