using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Gathers the effects and warnings of one subject on one chain.</summary>
internal sealed class EffectList(ulong? chain, TokenBook tokens, bool isGuess = false)
{
    /// <summary>People read all of them, and rules look at each.</summary>
    public const int MostEffects = 200;

    private const int MostGuesses = 12;

    // From 2^128 units on an amount outlives every real token's supply, and some contracts take the largest number for all that there is.
    private static readonly UInt256 Everything = UInt256.FromBigEndian([1, .. new byte[16]]);

    private readonly List<Effect> _effects = [];
    private readonly List<string> _warnings = [];

    /// <summary>True for what a call only looks like. Such effects become words in another effect, and never reach rules.</summary>
    public bool IsGuess => isGuess;

    /// <summary>Where it happens.</summary>
    public string Chain { get; } = NameOf(chain);

    /// <summary>What the chain's coin is called.</summary>
    public string Coin { get; } = EthereumChain.CoinOf(chain);

    /// <summary>True once there are too many effects: the last one says so, and nothing further is read.</summary>
    public bool IsFull => _effects.Count >= Most;

    /// <summary>True as long as nothing was told.</summary>
    public bool IsEmpty => _effects.Count == 0;

    /// <summary>What the reading found grave, in the order of the effects.</summary>
    public IEnumerable<string> Warnings => _warnings;

    private int Most => isGuess ? MostGuesses : MostEffects;

    /// <summary>A chain as effects name it.</summary>
    public static string NameOf(ulong? chain) => chain is { } number ? $"eip155:{number}" : "eip155:*";

    /// <summary>An empty list for guesses on the same chain.</summary>
    public EffectList ForGuesses() => new(chain, tokens, isGuess: true);

    public void Add(Effect effect)
    {
        if (_effects.Count < Most - 1)
            _effects.Add(effect);
        else if (_effects.Count < Most)
            _effects.Add(Unread("does more than can be shown: there are further effects that nobody reads here"));
    }

    public void Warn(string what)
    {
        if (_warnings.Count > MostEffects || _warnings.Contains(what))
            return;
        _warnings.Add(_warnings.Count < MostEffects ? what : "there are more warnings than can be shown");
    }

    public Token? Find(EthereumAddress contract) => tokens.Find(chain, contract);

    public IEnumerable<ContractDescriptor> Describing(EthereumAddress contract) => tokens.Describing(chain, contract);

    /// <summary>An amount as rules see it: null for everything.</summary>
    public static UInt256? Quantity(UInt256 amount) => amount < Everything ? amount : null;

    /// <summary>An amount of a token as people read it.</summary>
    public string Amount(EthereumAddress contract, UInt256? amount) =>
        (Find(contract), amount) switch
        {
            ({ } token, { } number) => $"{EtherAmount.Scale(number, token.Decimals)} {token.Symbol} ({contract})",
            ({ } token, null) => $"ALL {token.Symbol} ({contract})",
            (null, { } number) => $"{number} smallest units of the token {contract}",
            (null, null) => $"ALL of the token {contract}",
        };

    /// <summary>The amount of a payment. An allowance that is too large to use up is unlimited, but a payment says its number.</summary>
    public string Payment(EthereumAddress contract, UInt256 amount) =>
        amount == UInt256.MaxValue ? $"2^256 - 1 units, which some tokens take for {Amount(contract, null)}," : Amount(contract, amount);

    /// <summary>The effects; never none, so that nobody takes what can't be read for nothing.</summary>
    public ImmutableArray<Effect> ToImmutable() => _effects.Count > 0 ? [.. _effects] : [Unread("has no effect that can be read")];

    private Effect Unread(string text) =>
        new()
        {
            Kind = EffectKind.Call,
            Chain = Chain,
            Text = text,
        };
}
