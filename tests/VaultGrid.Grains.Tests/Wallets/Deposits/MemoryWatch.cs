using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A watcher of an EVM chain in memory, without a silo. It moves only when a test tells it to.</summary>
internal sealed class MemoryWatch : IAsyncDisposable
{
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-watch-");
    private readonly ManualTime _time = new();
    private readonly SqliteWalletTables _tables;
    private readonly DepositStore _store;
    private readonly ReconciliationStore _reconciliations;
    private readonly Gateway _gateway;
    private readonly EvmLink _link;
    private readonly WalletAccount _account;
    private readonly ChainWatcher _watcher;
    private readonly Reconciler _reconciler;
    private int _customers;
    private int _periods;

    private MemoryWatch(bool hasTraces)
    {
        Chain = new(_time);
        Node = Chain.AddNode();
        var settings = ChainSettings.Evm(Chain.ChainId, Node.Url);
        settings.Traces = hasTraces;
        settings.Retries = 0;
        settings.Tokens[MemoryEvm.TokenSymbol] = new() { Address = MemoryEvm.TokenAddress, Decimals = MemoryEvm.TokenDecimals };
        _gateway = new(this);
        _link = new("memory", settings, _time, _gateway);
        _tables = new(Path.Combine(_folder.FullName, "wallet.db"));
        _store = new(_tables, Serializer);
        _reconciliations = new(_tables, Serializer);

        // The account has no key, so no grain is asked for its tokens.
        _account = new()
        {
            Name = "exchange",
            Chain = _link.Id,
            Address = Chain.StrangerAddress(0),
            Path = "m",
        };
        var accounts = new WalletStore(_tables, Serializer);
        var tokens = new AccountTokens(_link, accounts, grains: null!);
        _watcher = new(_link, _store, accounts, _reconciliations, tokens, _time);
        _reconciler = new(_account, _link, _reconciliations, _store, tokens, _time);
    }

    public MemoryEvm Chain { get; }

    public MemoryNode Node { get; }

    /// <summary>The height whose state answers a reading. Null refuses the call, and a negative one is pruned.</summary>
    public Func<StateReading, long?> Habit { get; set; } = reading => reading.Block;

    /// <summary>Changes each transaction of a block's answer.</summary>
    public Action<JsonObject>? OnTransaction { get; set; }

    /// <summary>Changes each receipt, whether it comes alone or with its block's.</summary>
    public Action<JsonObject>? OnReceipt { get; set; }

    /// <summary>Runs while a call of the named method waits for the node.</summary>
    public Func<string, Task>? BeforeAnswer { get; set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<MemoryWatch> StartAsync(bool hasTraces = false)
    {
        var watch = new MemoryWatch(hasTraces);
        await watch._tables.StartAsync(Cancellation);
        Assert.Null(await watch._watcher.WatchAsync(watch._account, rescanFrom: null, Cancellation));
        return watch;
    }

    public async Task<string> NewCustomerAsync(string? address = null)
    {
        _customers++;
        address ??= Chain.StrangerAddress(_customers);
        await _store.AddAddressesAsync([new(_account.Name, _link.Id, address, $"customer-{_customers}", $"m/{_customers}", FirstBlock: 0)]);
        return address;
    }

    /// <summary>Pays coin in a block of its own, and answers its height.</summary>
    public long Pay(string address, int wei, bool byContract = false)
    {
        _ = byContract ? Chain.PayThroughContract(address, wei) : Chain.Pay(address, wei);
        Chain.Mine();
        return (long)Chain.Height;
    }

    public async Task PollAsync()
    {
        _time.Advance(_link.PollInterval);
        await _watcher.StepAsync(Cancellation);
        await _watcher.CatchUpAsync(Cancellation);
    }

    /// <summary>Makes all blocks final, and polls until they are read or long overdue.</summary>
    public async Task SettleAsync()
    {
        Chain.Mine(Chain.FinalityDepth);
        for (var polls = 0; polls < 2 || (polls < 20 && _watcher.HasBacklog); polls++)
            await PollAsync();
    }

    public async Task OrderRescanAsync(long from, bool isByReplay = false)
    {
        var account = isByReplay ? _account with { Ledger = new() { RescanFrom = (ulong)from } } : _account;
        Assert.Null(await _watcher.WatchAsync(account, (ulong)from, Cancellation));
    }

    public async Task RescanAsync(long from)
    {
        await OrderRescanAsync(from);
        await SettleAsync();
    }

    public async Task<ChainWatchState> StateAsync() => (await _store.FindWatchAsync(_link.Id, Cancellation))!;

    public Task<IReadOnlyList<Movement>> MovementsAsync(string address) =>
        _store.ListMovementsAtAsync([address], new(0, Chain.Height), Cancellation);

    /// <summary>All that has ever been final.</summary>
    public async Task<long> CreditedAsync(string address, string? contract = null)
    {
        var credited = (await MovementsAsync(address)).Where(one => one.Finalised is not null && one.Asset.Contract == contract);
        return long.Parse(Grains.Wallets.Tally.Of(credited).Came.ToString(), System.Globalization.CultureInfo.InvariantCulture);
    }

    public async Task RecordAsync(Movement final)
    {
        var change = new WatchChange(await StateAsync(), _time.GetUtcNow());
        change.Move(final, MovementState.Final);
        Assert.True(await _store.CommitAsync(change));
    }

    public async Task<Reconciliation> ReconcileAsync(bool asRelease040 = false)
    {
        var begun = new Reconciliation
        {
            Account = _account.Name,
            Chain = _link.Id,
            Number = ++_periods,
            Started = _time.GetUtcNow(),
        };
        await _reconciliations.AddAsync(begun);
        var counted = (await _reconciler.AdvanceAsync(begun, Cancellation)).Value;
        var finished = (await _reconciler.AdvanceAsync(counted, Cancellation)).Value;
        Assert.NotNull(finished.Finished);
        if (asRelease040)
            finished = finished with { Holdings = finished.Holdings! with { Overcredited = null } };
        Assert.True(await _reconciliations.CommitAsync(finished, []));
        return finished;
    }

    public async ValueTask DisposeAsync()
    {
        _link.Dispose();
        _gateway.Dispose();
        await _tables.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private byte[] Answer(JsonNode call)
    {
        var method = (string)call["method"]!;
        if (method == "eth_getBlockByNumber" && OnTransaction is not null)
            return Changed(call, block => block?["transactions"], OnTransaction);
        if (method is "eth_getBlockReceipts" or "eth_getTransactionReceipt" && OnReceipt is not null)
            return Changed(call, receipts => receipts, OnReceipt);
        if (method is not ("eth_call" or "eth_getBalance"))
            return Pass(call);

        // The node in memory finds a block by any of its names.
        var at = call["params"]![1]!;
        var name = (string?)(at is JsonObject ? at["blockHash"] : at);
        var header = JsonNode.Parse(Pass(new JsonObject { ["method"] = "eth_getBlockByNumber", ["params"] = new JsonArray(name, false) }))!;
        var height = Habit(new(method, Convert.ToInt64((string?)header["result"]!["number"], 16), IsByHash: at is JsonObject));
        if (height is null)
            return """{"error":{"code":-32602,"message":"argument 1 must be a number or a tag"}}"""u8.ToArray();
        if (height < 0)
            return """{"error":{"code":-32000,"message":"missing trie node"}}"""u8.ToArray();
        call["params"]![1] = $"0x{height:x}";
        return Pass(call);
    }

    private byte[] Changed(JsonNode call, Func<JsonNode?, JsonNode?> partOf, Action<JsonObject> change)
    {
        var answer = JsonNode.Parse(Pass(call))!;
        var part = partOf(answer["result"]);
        JsonNode?[] items = part is JsonArray many ? [.. many] : [part];
        foreach (var item in items.OfType<JsonObject>())
            change(item);
        return System.Text.Encoding.UTF8.GetBytes(answer.ToJsonString());
    }

    private byte[] Pass(JsonNode call) => Node.Answer("/", System.Text.Encoding.UTF8.GetBytes(call.ToJsonString()));

    internal sealed record StateReading(string Method, long Block, bool IsByHash);

    private sealed class Gateway(MemoryWatch watch) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var call = JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!;
            if (watch.BeforeAnswer is { } interrupt)
                await interrupt((string)call["method"]!);
            return new() { Content = new ByteArrayContent(watch.Answer(call)) };
        }
    }
}
