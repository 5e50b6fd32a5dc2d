using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Operations.Tests.Providers;

/// <summary>An anvil of one profile behind a faulty provider, and the customers who pay there.</summary>
internal sealed class ProvidedChain(EvmProfile profile, LocalChain chain, NodeProxy node, Asset token, Random random) : IAsyncDisposable
{
    private const ulong Finney = 1_000_000_000_000_000;

    // CALL the address in the call data with the call's value.
    private const string Forward = "6000600060006000346000355af1";

    private static readonly EthereumAddress Forwarder = Contract(1),
        Reverter = Contract(2),
        Swallower = Contract(3);

    private readonly Dictionary<(string Address, string Asset), BigInteger> _paid = [];
    private FaultyProvider _provider = null!;
    private List<EthereumAddress> _customers = [];

    public string Name => $"chain{chain.ChainId}";

    public ChainSettings Settings
    {
        get
        {
            var settings = ChainSettings.Evm(chain.ChainId, node.Url);
            (settings.PollInterval, settings.Retries, settings.ReconcileEvery) = (TimeSpan.FromMilliseconds(250), 0, TimeSpan.Zero);
            settings.Tokens[token.Symbol] = new TokenSettings { Address = token.ContractAddress!, Decimals = token.Decimals };
            return settings;
        }
    }

    /// <summary>What each address has got of each asset, in smallest units.</summary>
    public IReadOnlyDictionary<(string Address, string Asset), BigInteger> Paid => _paid;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<ProvidedChain> StartAsync(EvmProfile profile, string folder, Random random)
    {
        var chain = await LocalChain.StartAsync(Path.Combine(folder, profile.Name), new() { ChainId = profile.Chains[0] }, Token);
        await chain.CallAsync("anvil_setCode", $"{Forwarder}", $"0x{Forward}");
        await chain.CallAsync("anvil_setCode", $"{Reverter}", $"0x{Forward}60006000fd");
        await chain.CallAsync("anvil_setCode", $"{Swallower}", $"0x366000600037600060003660003473{Reverter.ToString()[2..]}5af1");
        return new(profile, chain, await NodeProxy.StartAsync(chain.Url), await chain.DeployTokenAsync("PLAY", 6, Token), random);
    }

    public static BigInteger UnitsOf(DepositStatus deposit) => BigInteger.Parse(deposit.Units!, CultureInfo.InvariantCulture);

    public void Misbehave(IEnumerable<DepositAddress> customers)
    {
        _customers = [.. customers.Select(customer => EthereumAddress.Parse(customer.Address).Value)];
        _provider = new(new Dialect(profile.Name, $"{_customers[0]}"), new Random(random.Next())) { IsFaulty = true };
        node.On(NodeProxy.Any, _provider.ServeAsync);
    }

    /// <summary>The provider behaves from now on, and all blocks so far are final. Answers the newest of them.</summary>
    public async Task<long> BehaveAsync()
    {
        _provider.IsFaulty = false;
        var height = (await chain.Client.HeightAsync(Token)).Value;
        await chain.MineAsync(2, Token);
        return (long)height;
    }

    /// <summary>A block of payments, or now and then an outage with several.</summary>
    public async Task TradeAsync()
    {
        var isOutage = node.IsDown = random.Next(5) == 0;
        for (var blocks = isOutage ? 3 : 1; blocks > 0; blocks--)
        {
            await chain.AutomineAsync(false, Token);
            for (var payments = random.Next(1, 4); payments > 0; payments--)
                await PayAsync(_customers[random.Next(_customers.Count)], (ulong)random.Next(100, 999) * Finney);
            await chain.MineAsync(1, Token);
            var hash = (await chain.CallAsync("eth_getBlockByNumber", "latest", false)).GetProperty("hash").GetString()!;
            _provider.Traces[hash] =
                $"{await chain.CallAsync("debug_traceBlockByHash", hash, new JsonObject { ["tracer"] = "callTracer" })}";
            if (isOutage)
                await chain.MineAsync(13, Token);
        }

        node.IsDown = false;
    }

    public async ValueTask DisposeAsync()
    {
        await node.DisposeAsync();
        await chain.DisposeAsync();
    }

    private static EthereumAddress Contract(int number) => EthereumAddress.Parse($"0x{0xc0de00 + number:x40}").Value;

    private async Task PayAsync(EthereumAddress customer, ulong amount)
    {
        var held = (await chain.Client.BalanceAsync(customer, null, BlockTag.Pending, Token)).Value;
        var canSpend = held > 2 * amount && (await chain.Client.BalanceAsync(customer, null, BlockTag.Latest, Token)).Value > 2 * amount;
        var (call, asset) = random.Next(6) switch
        {
            0 => (new EvmCall(customer) { Value = amount }, "coin"),
            1 or 2 => (new EvmCall(Forwarder, Abi.Encode(customer)) { Value = amount }, "coin"),
            3 => (new EvmCall(token.Contract, Abi.Call(new AbiFunction("mint(address,uint256)"), customer, amount)), token.Symbol),
            4 when canSpend => (new EvmCall(Contract(4)) { From = customer, Value = amount }, null),
            _ => (new EvmCall(Swallower, Abi.Encode(customer)) { Value = amount }, null),
        };
        var json = call.ToJson();
        (json["from"], json["gas"]) = (
            call.From == customer ? $"{customer}" : (await chain.CallAsync("eth_accounts"))[1].GetString(),
            "0x40000"
        );
        await chain.CallAsync("anvil_impersonateAccount", $"{customer}");
        await chain.CallAsync("eth_sendTransaction", json);
        if (asset is not null)
            _paid[($"{customer}", asset)] = _paid.GetValueOrDefault(($"{customer}", asset)) + amount;
    }
}
