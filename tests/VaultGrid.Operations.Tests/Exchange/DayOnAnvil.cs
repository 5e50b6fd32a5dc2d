using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>
/// Deposits on anvil: direct, through a contract, reverted, and of odd tokens. A reorganisation forgets its transactions.
/// </summary>
internal sealed class DayOnAnvil(LocalChain chain, Random random) : IDayChain
{
    private static readonly Asset Ether = new("ETH", 18);

    private readonly List<(Hash256 Hash, Credit Credit)> _sent = [];
    private EthereumAddress _forwarder;
    private Asset _usdc = null!;
    private Asset _odd = null!;
    private Asset _unlisted = null!;

    public string Name => "ethereum";

    public Uri Url => chain.Url;

    public ChainSettings Settings { get; } = chain.Settings();

    public IReadOnlyList<string> Withdrawn => ["ETH", "USDC"];

    public int Kinds => 9;

    // The last of anvil's accounts.
    public string ListedSender => "0xa0Ee7A142d267C1f36714E4a8F75612F20a79720";

    public static async Task<DayOnAnvil> StartAsync(string folder, Random random)
    {
        var day = new DayOnAnvil(await LocalChain.StartAsync(folder), random);
        await day.DeployAsync();
        return day;
    }

    public async Task FundAsync(string address)
    {
        var to = EthereumAddress.Parse(address).Value;
        await SendAsync(new EvmCall(to) { Value = Ether.ParseAmount("100").Value });
        await SendAsync(Call(_usdc.Contract, "mint(address,uint256)", to, _usdc.ParseAmount("100000").Value));
    }

    public async Task DepositAsync(string customer, string address, int kind)
    {
        var to = EthereumAddress.Parse(address).Value;
        var (wei, units) = (
            (ulong)random.NextInt64(2_000_000_000_000_000_000, 4_000_000_000_000_000_000),
            (ulong)random.Next(20_000_000, 900_000_000)
        );
        (EvmCall Call, Asset? Asset, ulong Amount) deposit = kind switch
        {
            0 => (new EvmCall(to) { Value = wei }, Ether, wei),
            1 => (Call(_usdc.Contract, "mint(address,uint256)", to, units), _usdc, units),
            2 => (Call(_forwarder, "forward(address)", to) with { Value = wei }, Ether, wei),
            3 => (Call(_odd.Contract, "pay(address,uint256)", to, units), _odd, units - (units / 100)),
            4 => (Call(_forwarder, "forwardAndRevert(address)", to) with { Value = wei }, null, 0),
            5 => (Call(_forwarder, "pretend(address)", to) with { Value = wei }, null, 0),
            6 => (Call(_odd.Contract, "transfer(address,uint256)", to, units), null, 0),
            7 => (Call(_odd.Contract, "noise(address,uint256)", to, units), null, 0),
            _ => (Call(_unlisted.Contract, "mint(address,uint256)", to, units), null, 0),
        };
        var hash = await SendAsync(deposit.Call);
        if (deposit.Asset is { } asset)
            _sent.Add((hash, new Credit(customer, asset.Symbol, Whole(deposit.Amount, asset))));
    }

    public async Task DepositListedAsync(string customer, string address)
    {
        var call = new EvmCall(EthereumAddress.Parse(address).Value) { Value = EtherAmount.WeiPerEther };
        _sent.Add((await SendAsync(call, ListedSender), new Credit(customer, Ether.Symbol, 1)));
    }

    public async Task<long> MineAsync()
    {
        await chain.MineAsync();
        return (long)(await chain.Client.HeightAsync()).Value;
    }

    public Task ReorganiseAsync() => chain.ReorganiseAsync(2);

    public async Task<List<Credit>> CreditsAsync()
    {
        var credits = new List<Credit>();
        foreach (var (hash, credit) in _sent)
        {
            if ((await chain.Client.ReceiptAsync(hash)).Value.Receipt is { Succeeded: true })
                credits.Add(credit);
        }

        return credits;
    }

    public string NewPayee() =>
        new EthereumAddress([.. Enumerable.Range(0, EthereumAddress.Size).Select(_ => (byte)random.Next(256))]).ToString();

    public async Task<decimal> HeldAsync(IEnumerable<string> addresses, string asset)
    {
        var (unit, sum) = (Settings.AssetOf(asset).Value, 0m);
        foreach (var address in addresses)
            sum += Whole((await chain.Client.BalanceAsync(EthereumAddress.Parse(address).Value, unit)).Value, unit);
        return sum;
    }

    public IEnumerable<string> OwnAddresses(WalletAccountStatus account) => [account.Address];

    public ValueTask DisposeAsync() => chain.DisposeAsync();

    private static EvmCall Call(EthereumAddress? contract, string function, params AbiArgument[] arguments) =>
        new(contract, Abi.Call(new AbiFunction(function), arguments));

    private static decimal Whole(UInt256 amount, Asset asset) => decimal.Parse(asset.Format(amount), CultureInfo.InvariantCulture);

    private async Task DeployAsync()
    {
        var source = Repository.PathOf("tests", "VaultGrid.Operations.Tests", "Exchange", "Depositors.sol");
        var compiled = await NodeScripts.RunAsync("compile-contracts.mjs", source);
        Assert.True(compiled.ExitCode == 0, compiled.Error);
        _forwarder = await CreateAsync("Forwarder");
        _odd = new Asset("ODD", 6, await CreateAsync("OddToken"));
        (_usdc, _unlisted) = (await chain.DeployTokenAsync("USDC", 6), await chain.DeployTokenAsync("USDC", 6));
        foreach (var token in new[] { _usdc, _odd })
            Settings.Tokens[token.Symbol] = new TokenSettings { Address = $"{token.Contract}", Decimals = token.Decimals };
        await chain.AutomineAsync(false);

        async Task<EthereumAddress> CreateAsync(string name)
        {
            var code = Convert.FromHexString((string)JsonNode.Parse(compiled.Output)![name]!);
            return (await chain.TransactAsync(new EvmCall(null, code))).Contract!.Value;
        }
    }

    // With a gas limit of its own, a transaction that reverts is mined too.
    private async Task<Hash256> SendAsync(EvmCall call, string? from = null)
    {
        var transaction = call.ToJson();
        transaction["gas"] = "0x30000";
        if (from is not null)
            transaction["from"] = from;
        return Hash256.Parse((await chain.CallAsync("eth_sendTransaction", transaction)).ToString());
    }
}
