using System.Globalization;
using VaultGrid.Silo.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A chain in memory that mines by the clock, its assets and its fees.</summary>
internal sealed class SimulatedChain
{
    /// <summary>The deepest reorganisation that leaves final blocks alone.</summary>
    public const int Finality = 2;

    /// <summary>Of each branch of a Bitcoin account.</summary>
    public const int Addresses = 30;

    public const int BlockSeconds = 4;

    private readonly World _world;
    private readonly HashSet<string> _sent = [];
    private readonly List<(int Level, TimeSpan Until)> _earlierFees = [];
    private (ulong Height, ILookup<string, Transfer> ByPayee)? _transfers;

    public SimulatedChain(Estate estate, bool isBitcoin, Dice dice)
    {
        _world = estate.World;
        Ledger = isBitcoin ? new MemoryBitcoin(_world.Clock) : new MemoryEvm(_world.Clock) { FinalityDepth = Finality };
        Assets = [isBitcoin ? new(this, "BTC", 8) : new(this, "ETH", 18)];
        if (!isBitcoin && estate.Setup.Has(Feature.Token))
            Assets = [Coin, new(this, MemoryEvm.TokenSymbol, MemoryEvm.TokenDecimals, MemoryEvm.TokenAddress)];
        var (nodes, hasTraces) = (dice.Of(1, isBitcoin ? 2 : 1, 3), dice.OneIn(2));
        foreach (var place in Enumerable.Range(0, nodes))
            Set($"Nodes:{place}:Url", AddNode(place + 1).Url);
        if (estate.Setup.Has(Feature.SlowPolls))
            Set("PollInterval", TimeSpan.FromSeconds(BlockSeconds));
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

        _world.Trace.Tell($"blockchain nodes of {Id}: {nodes}{(isBitcoin || hasTraces ? "" : ", without traces")}");

        void Set(string name, object value) =>
            estate.Home.Settings[$"{WalletComposition.Section}:{Name}:{name}"] = Convert.ToString(value, CultureInfo.InvariantCulture);
    }

    /// <summary>Tells of each payout, and its places, when a transaction first leaves a silo. It may never be mined.</summary>
    public event Action<Payout, string[]>? Sent;

    /// <summary>Tells when any transaction first leaves a silo.</summary>
    public event Action? Offered;

    public MemoryChain Ledger { get; }

    public IReadOnlyList<Asset> Assets { get; }

    public Asset Coin => Assets[0];

    /// <summary>True while nobody mines.</summary>
    public bool IsHalted { get; set; }

    public bool IsBitcoin => Ledger is MemoryBitcoin;

    public string Name => IsBitcoin ? "bitcoin" : "chain";

    public string Id => IsBitcoin ? "bitcoin:regtest" : "eip155:31337";

    public string SendMethod => IsBitcoin ? "sendrawtransaction" : "eth_sendRawTransaction";

    /// <summary>Blocks demand so many times the usual fee.</summary>
    public int FeeLevel
    {
        get => Ledger.IsCongested ? Ledger.Surge : 1;
        set
        {
            _earlierFees.Add((FeeLevel, _world.Now));
            (Ledger.Surge, Ledger.IsCongested) = (value, value > 1);
            _world.Trace.Tell($"fees of {Coin.Symbol} are at {value} times the usual");
        }
    }

    /// <summary>Includes the level of the blocks just before, since silos keep a quote for a while.</summary>
    public IEnumerable<int> FeeLevelsSince(TimeSpan time) =>
        _earlierFees.Where(fees => fees.Until >= time - TimeSpan.FromSeconds(2 * BlockSeconds)).Select(fees => fees.Level).Append(FeeLevel);

    public IEnumerable<Transfer> PaidTo(string address)
    {
        // A reorganisation raises the height too.
        if (_transfers?.Height != Ledger.Height)
            _transfers = (Ledger.Height, Ledger.Transfers.ToLookup(transfer => transfer.To));
        return _transfers!.Value.ByPayee[address];
    }

    public void OnSent(string transaction)
    {
        if (!_sent.Add(transaction))
            return;
        Offered?.Invoke();
        var (payouts, places) = IsBitcoin ? Payout.OfBitcoin(transaction) : Payout.OfEvm(transaction);
        foreach (var payout in payouts)
            Sent?.Invoke(payout, places);
    }

    public async Task MineAsync(Action afterBlock)
    {
        while (true)
        {
            await _world.SleepAsync(BlockSeconds);
            if (IsHalted)
                continue;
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
}
