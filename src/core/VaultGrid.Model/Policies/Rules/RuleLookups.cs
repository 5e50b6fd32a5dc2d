using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>What the names in rules stand for, made ready for looking up.</summary>
internal sealed class RuleLookups
{
    private readonly ILookup<string, string> _lists;
    private readonly Dictionary<string, int> _decimals;
    private readonly Dictionary<(string Chain, string Contract), string> _symbols = [];
    private readonly HashSet<string> _coins;
    private readonly Dictionary<string, PolicyPrice> _prices;

    public RuleLookups(ImmutableArray<PolicyToken> tokens, ImmutableArray<NamedAddress> addresses, ImmutableArray<PolicyPrice> prices)
    {
        _prices = prices.ToDictionary(price => price.Symbol, StringComparer.Ordinal);
        _lists = addresses.ToLookup(named => named.List, named => named.Address, StringComparer.Ordinal);
        _decimals = tokens
            .GroupBy(token => token.Symbol, StringComparer.Ordinal)
            .ToDictionary(group => group.Key, group => group.First().Decimals, StringComparer.Ordinal);
        if (prices is [var any, ..])
            _decimals[Money = any.Worth.Symbol] = PolicyPrice.MoneyDecimals;
        _coins = tokens.Where(token => token.Contract == Effect.Coin).Select(token => token.Symbol).ToHashSet(StringComparer.Ordinal);

        // A stored policy may name the coins of both regtest and testnet. Testnet stands later, and wins.
        foreach (var token in tokens)
            _symbols[(RuleNames.ChainKeyOf(token.Chain), RuleNames.KeyOf(token.Contract))] = token.Symbol;
    }

    /// <summary>The unit of the policy's prices; null where it has none.</summary>
    public string? Money { get; }

    /// <summary>True for the name of a list that has addresses, and for an address.</summary>
    public bool Knows(string nameOrAddress) => !RuleNames.IsName(nameOrAddress) || _lists.Contains(nameOrAddress);

    /// <summary>The decimals of a symbol; null where it is neither a token nor the money.</summary>
    public int? DecimalsOf(string symbol) => _decimals.TryGetValue(symbol, out var decimals) ? decimals : null;

    /// <summary>The symbol of an asset there; null where the policy doesn't name it.</summary>
    public string? SymbolOf(string chain, string asset) =>
        _symbols.GetValueOrDefault((RuleNames.ChainKeyOf(chain), RuleNames.KeyOf(asset)));

    /// <summary>True where a symbol stands for some chain's own coin.</summary>
    public bool IsCoin(string symbol) => _coins.Contains(symbol);

    /// <summary>The declared symbol that differs from this one only in case; null where there is none.</summary>
    public string? SpellingOf(string symbol) => _decimals.Keys.FirstOrDefault(declared => Token.AreAlike(declared, symbol));

    /// <summary>The words of a clause, with each list's addresses and sites in the place of its name.</summary>
    public IEnumerable<string> Expand(IEnumerable<string> names) =>
        names.SelectMany(name => RuleNames.IsName(name) ? _lists[name] : [name]);

    /// <summary>The addresses behind names and addresses, as <see cref="RuleNames.MatchKeyOf"/> has them.</summary>
    public HashSet<string> Addresses(IEnumerable<string> names) =>
        Expand(names).Select(RuleNames.MatchKeyOf).ToHashSet(StringComparer.Ordinal);

    /// <summary>The addresses of a list as they stand among arguments.</summary>
    public HashSet<UInt256> Words(string list) => [.. _lists[list].Select(RuleNames.WordOf).OfType<UInt256>()];

    /// <summary>An amount in the smallest unit of its asset.</summary>
    public UInt256 Count(RuleAmount amount) =>
        DecimalsOf(amount.Symbol) is { } decimals && amount.TryCount(decimals, out var smallest)
            ? smallest
            : throw new InvalidOperationException("The policy was not checked.");

    public PolicyPrice? PriceOf(string symbol) => _prices.GetValueOrDefault(symbol);

    /// <summary>
    /// An asset's amount as a limit in some unit counts it: itself, or its worth in money. Null where it doesn't count there.
    /// </summary>
    public UInt256? In(string unit, string? symbol, UInt256 amount) =>
        symbol == unit ? amount
        : symbol is not null && unit == Money ? PriceOf(symbol)?.ValueOf(amount, _decimals[symbol])
        : default(UInt256?);

    /// <summary>The symbol that a reading's fee is paid in; null where the policy doesn't name it.</summary>
    public string? CoinOf(SigningReading reading) => SymbolOf(reading.Chain, Effect.Coin);
}
