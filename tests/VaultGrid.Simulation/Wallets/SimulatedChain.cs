using System.Globalization;
using System.Numerics;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A chain in memory that mines by the clock, and a site's way to its nodes.</summary>
internal sealed class SimulatedChain
{
    public const string Name = "chain";

    /// <summary>The deepest reorganisation that leaves final blocks alone.</summary>
    public const int Finality = 2;

    /// <summary>Of each branch of a Bitcoin account.</summary>
    public const int Addresses = 30;

    public const int BlockSeconds = 4;

    private readonly World _world;

    public SimulatedChain(World world, Site site, bool isBitcoin, Dice dice)
    {
        _world = world;
        Ledger = isBitcoin ? new MemoryBitcoin(world.Clock) : new MemoryEvm(world.Clock) { FinalityDepth = Finality };
        var (nodes, hasTraces) = (dice.Of(1, isBitcoin ? 2 : 1, 3), dice.OneIn(2));
        foreach (var place in Enumerable.Range(0, nodes))
            Set($"Nodes:{place}:Url", AddNode(place + 1).Url);
        if (isBitcoin)
        {
            Set("Network", "Regtest");
            Set("Addresses", Addresses);
            Set("Confirmations", Finality + 1);
        }
        else
        {
            Set("ChainId", 31337);
            Set("Traces", hasTraces);
        }

        site.Configure += services =>
            services.AddKeyedSingleton<HttpMessageHandler>(WalletComposition.Section, (silo, _) => Sent.Before(HandlerOf(silo)));
        world.Trace.Tell($"blockchain nodes: {nodes}{(isBitcoin || hasTraces ? "" : ", without traces")}");

        void Set(string name, object value) =>
            site.Settings[$"{WalletComposition.Section}:{Name}:{name}"] = Convert.ToString(value, CultureInfo.InvariantCulture);
    }

    public MemoryChain Ledger { get; }

    public SentTransactions Sent { get; } = new();

    public bool IsBitcoin => Ledger is MemoryBitcoin;

    public string Id => IsBitcoin ? "bitcoin:regtest" : "eip155:31337";

    public string Coin => IsBitcoin ? "BTC" : "ETH";

    public int Decimals => IsBitcoin ? 8 : 18;

    public BigInteger Units(int coins) => coins * BigInteger.Pow(10, Decimals);

    public List<Transfer> PaidTo(string address) => [.. Ledger.Transfers.Where(transfer => transfer.To == address)];

    public async Task MineAsync(Action afterBlock)
    {
        while (true)
        {
            await _world.SleepAsync(BlockSeconds);
            Ledger.Mine();
            _world.Trace.Call($"block {Ledger.Height}");
            afterBlock();
        }
    }

    private MemoryNode AddNode(int number)
    {
        var node = Ledger.AddNode();
        node.Called += method => _world.Trace.Call($"blockchain node {number} {method}");
        return node;
    }

    private MemoryNodeHandler HandlerOf(IServiceProvider silo)
    {
        var clock = silo.GetRequiredService<TimeProvider>();
        return new MemoryNodeHandler(Ledger) { Before = TravelAsync, After = TravelAsync };

        async Task TravelAsync(CancellationToken cancellationToken)
        {
            await _world.Network.TravelAsync(Name, clock, cancellationToken);
            if (_world.Network.Loses(Name))
                throw new HttpRequestException("the connection broke");
        }
    }
}
