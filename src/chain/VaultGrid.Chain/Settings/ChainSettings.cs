using VaultGrid.Model;
using VaultGrid.Model.Effects;

namespace VaultGrid.Chain;

/// <summary>A chain and the nodes that are asked about it. It binds from configuration, and must not change once a client has it.</summary>
public sealed partial class ChainSettings
{
    private const int MostNodes = 16;

    /// <summary>The nodes, 1 to 16.</summary>
    public IList<NodeSettings> Nodes { get; set; } = [];

    /// <summary>How many nodes must give the same answer. With 1 the quickest is believed.</summary>
    /// <value>More than half of them.</value>
    public int? Quorum { get; set; }

    /// <summary>After how many blocks, its own included, a transaction is final.</summary>
    /// <value>On EVM chains the <c>finalized</c> block decides; on Bitcoin 6.</value>
    public int? Confirmations { get; set; }

    /// <summary>The symbol of the chain's coin.</summary>
    /// <value>That of a well-known chain, else ETH.</value>
    public string? Coin { get; set; }

    /// <summary>The tokens by their symbols, in a family that has tokens.</summary>
    public IDictionary<string, TokenSettings> Tokens { get; set; } =
        new Dictionary<string, TokenSettings>(StringComparer.OrdinalIgnoreCase);

    /// <summary>The highest price that nodes can talk the client into: gwei for a unit of gas, or satoshi for a virtual byte.</summary>
    public decimal MaxFeeRate { get; set; } = 500;

    /// <summary>How long a node may take for one answer.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>How often a call is repeated when its node is busy or the connection breaks.</summary>
    public int Retries { get; set; } = 2;

    /// <summary>The time between two looks at a transaction that is waited for.</summary>
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How often the wallet reconciles each watched account, counted from midnight in UTC. With zero, only on demand.</summary>
    public TimeSpan ReconcileEvery { get; set; } = TimeSpan.FromDays(1);

    /// <summary>True for a chain that makes no block without a transaction. A pause between its blocks is then no fault.</summary>
    /// <value>False.</value>
    public bool? BlocksOnDemand { get; set; }

    /// <summary>By how many blocks the nodes of a quorum may be apart.</summary>
    public int MaxLag { get; set; } = 16;

    internal NodeFamily NodeFamily => NamedFamily ?? throw new InvalidOperationException(FamilyFault);

    internal Asset CoinAsset =>
        Asset.Of(Coin ?? Family.WellKnownCoin(NodeFamily.ChainOf(this)) ?? NodeFamily.DefaultCoin, Family.CoinDecimals, contract: null);

    private static string FamilyFault =>
        $"a chain has either {string.Join(" or ", NodeFamilies.All.Select(one => $"a {one.NamingSetting} ({one.Family.Name})"))}";

    private NodeFamily? NamedFamily => NodeFamilies.All.Where(one => one.IsNamedBy(this)).ToList() is [var only] ? only : null;

    private ChainFamily Family => NodeFamily.Family;

    /// <summary>The chain as effects and accounts name it, such as <c>eip155:1</c>; or the <see cref="Fault"/> of these settings.</summary>
    public Outcome<string> ChainName() => Fault() is { } fault ? fault : NodeFamily.ChainOf(this);

    /// <summary>The coin, then the tokens.</summary>
    /// <exception cref="InvalidOperationException">The settings name no chain, or chains of two families.</exception>
    public IReadOnlyList<Asset> Assets() => [CoinAsset, .. Tokens.Select(token => AssetOf(token.Key, token.Value))];

    /// <summary>The asset with a symbol, in any case; the coin for null. <c>chain.unknown</c> where there is none.</summary>
    public Outcome<Asset> AssetOf(string? symbol) =>
        NamedFamily is null ? new Refusal(RefusalCode.ChainUnknown, FamilyFault)
        : Assets().FirstOrDefault(asset => symbol is null || IsCalled(asset, symbol)) is { } found ? found
        : new Refusal(
            RefusalCode.ChainUnknown,
            $"the chain's settings have no such asset, only {string.Join(", ", Assets().Select(asset => asset.Symbol))}"
        );

    /// <summary>The first thing that is wrong with these settings, or null.</summary>
    public Refusal? Fault() =>
        (NamedFamily is null ? FamilyFault : Faults().FirstOrDefault()) is { } fault
            ? new Refusal(RefusalCode.InputMalformed, fault)
            : null;

    private static bool IsCalled(Asset asset, string symbol) => Token.AreAlike(asset.Symbol, PastedText.Trim(symbol));

    private Asset AssetOf(string symbol, TokenSettings token) =>
        Asset.Of(PastedText.Trim(symbol), token.Decimals.GetValueOrDefault(), Family.ReadAddress(token.Address).Value);

    // Each check may rely on those before it.
    private IEnumerable<string> Faults() =>
        NodeFaults()
            .Concat(NumberFaults())
            .Concat(NodeFamilies.All.SelectMany(one => one.Faults(this)))
            .Concat(ContractFaults())
            .Concat(SymbolFaults());

    private IEnumerable<string> NodeFaults()
    {
        if (Nodes.Count is 0 or > MostNodes)
            yield return $"a chain has 1 to {MostNodes} Nodes";
        if (Nodes.Any(node => node is null))
            yield return "each of the Nodes is an object with a Url";
        foreach (var (index, node) in Nodes.Index())
        {
            if (node.Url is not { IsAbsoluteUri: true, Scheme: "http" or "https" })
                yield return $"the Url of node {index + 1} must begin with http:// or https://";
            if (Nodes.Take(index).Any(other => other.Url == node.Url))
                yield return $"node {index + 1} has the Url of an earlier one, which would count twice";
            if (node.RequestsPerSecond < 1)
                yield return $"RequestsPerSecond of node {index + 1} is at least 1";
        }

        if (Quorum < 1 || Quorum > Nodes.Count)
            yield return $"Quorum is 1 to {Nodes.Count}, the number of nodes";
    }

    private IEnumerable<string> NumberFaults()
    {
        if (Confirmations < 1)
            yield return "Confirmations is at least 1";
        if (MaxFeeRate is <= 0 or > 1_000_000)
            yield return "MaxFeeRate is above 0 and at most 1000000, in gwei or sat/vB";
        if (Timeout.TotalHours is <= 0 or > 1)
            yield return "Timeout is a time of at most an hour, such as 00:00:15";
        if (PollInterval.TotalHours is <= 0 or > 1)
            yield return "PollInterval is a time of at most an hour, such as 00:00:02";
        if (ReconcileEvery < TimeSpan.Zero)
            yield return "ReconcileEvery is a time such as 1.00:00:00, or 00:00:00 for never";
        if (Retries is < 0 or > 5)
            yield return "Retries is 0 to 5";
        if (MaxLag < 0)
            yield return "MaxLag is at least 0";
    }

    private IEnumerable<string> ContractFaults()
    {
        if (!Family.HasTokens && Tokens.Count > 0)
            yield return $"{Family.Name} has no Tokens";
        foreach (var (key, token) in Tokens)
        {
            var symbol = PastedText.Trim(key);
            if (symbol.Length == 0)
                yield return "a token's symbol is empty";
            if (Model.Json.PlainText.FirstUnseen(symbol) is { } unseen)
                yield return $"in a token's symbol, {unseen}, which nobody sees";
            if (Family.ReadAddress(token?.Address).Refusal is { } address)
                yield return $"the Address of {symbol}: {address.Detail}";
            if (token?.Decimals is not (>= 0 and <= Asset.MostDecimals))
                yield return $"{symbol} needs its Decimals, 0 to {Asset.MostDecimals}";
        }
    }

    // An order names its asset by a symbol in any case, and USD₮ as USDT, so each symbol has to mean one contract.
    private IEnumerable<string> SymbolFaults()
    {
        var chain = NodeFamily.ChainOf(this);
        var builtIn = TokenBook.BuiltIn.All.Where(token => token.ChainName == chain).ToList();
        var symbols = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var asset in Assets())
        {
            if (!symbols.Add(asset.Symbol.Replace('₮', 'T')))
            {
                var other = IsCalled(CoinAsset, asset.Symbol) ? "the chain's coin" : "another token";
                yield return $"the token {asset.Symbol} has the symbol of {other}; give it another, such as {asset.Symbol}.e";
            }

            if (builtIn.Find(token => IsCalled(asset, token.Symbol) && token.Contract != asset.ContractAddress) is { } namesake)
            {
                yield return $"{asset.Symbol} is the symbol of the built-in token {namesake.Contract} on chain {chain.Split(':')[1]}; "
                    + (
                        asset.ContractAddress is { } own
                            ? $"give {own} another symbol, such as {asset.Symbol}.e"
                            : "give the Coin another symbol"
                    );
            }

            if (builtIn.Find(token => token.Contract == asset.ContractAddress && token.Decimals != asset.Decimals) is { } same)
                yield return $"{asset.Symbol} is the built-in token {same.Symbol} and has {same.Decimals} Decimals, not {asset.Decimals}";
        }
    }
}
