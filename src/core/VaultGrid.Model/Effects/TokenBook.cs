using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Names that were approved: tokens whose amounts are shown in whole units, and what owners of contracts call their functions (ERC-7730).
/// Other tokens are told in smallest units, with their contract.
/// </summary>
public sealed class TokenBook
{
    private readonly ImmutableDictionary<(ulong Chain, EthereumAddress Address), Token> _tokens;
    private readonly ImmutableList<ContractDescriptor> _descriptors;

    private TokenBook(
        ImmutableDictionary<(ulong Chain, EthereumAddress Address), Token> tokens,
        ImmutableList<ContractDescriptor> descriptors
    ) => (_tokens, _descriptors) = (tokens, descriptors);

    /// <summary>The well-known tokens that need nobody's approval.</summary>
    public static TokenBook BuiltIn { get; } =
        new TokenBook(ImmutableDictionary<(ulong Chain, EthereumAddress Address), Token>.Empty, []).With(
            Of(1, "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48", "USDC", 6),
            Of(1, "0xdAC17F958D2ee523a2206206994597C13D831ec7", "USDT", 6),
            Of(1, "0x6B175474E89094C44Da98b954EedeAC495271d0F", "DAI", 18),
            Of(1, "0x2260FAC5E5542a773Aa44fBCfeDf7C193bc2C599", "WBTC", 8),
            Of(1, "0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2", "WETH", 18, isWrappedCoin: true),
            Of(10, "0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85", "USDC", 6),
            Of(10, "0x4200000000000000000000000000000000000006", "WETH", 18, isWrappedCoin: true),
            Of(137, "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359", "USDC", 6),
            Of(8453, "0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913", "USDC", 6),
            Of(8453, "0x4200000000000000000000000000000000000006", "WETH", 18, isWrappedCoin: true),
            Of(42161, "0xaf88d065e77c8cC2239327C5EDb3A432268e5831", "USDC", 6),
            Of(42161, "0x82aF49447D8a07e3bd95BD0d56f35241523fBab1", "WETH", 18, isWrappedCoin: true),
            Of(11155111, "0x1c7D4B196Cb0C7B01d743Fbc6116a902379C7238", "USDC", 6)
        );

    /// <summary>
    /// All tokens, in the same order in every process, and a policy's own before the well-known ones. Where a stored policy gave its token
    /// a well-known symbol, the first with that symbol is the one that the policy's rules mean.
    /// </summary>
    public IEnumerable<Token> All =>
        field ??= _tokens
            .Values.OrderBy(token => BuiltIn._tokens.ContainsKey((token.Chain, token.Address)))
            .ThenBy(token => token.ToString(), StringComparer.Ordinal)
            .ToImmutableArray();

    /// <summary>
    /// The book with further tokens. One that it has already stays as it is, so that nobody can give a known token other decimals.
    /// </summary>
    public TokenBook With(params IEnumerable<Token> tokens)
    {
        ArgumentNullException.ThrowIfNull(tokens);
        var all = _tokens.ToBuilder();
        foreach (var token in tokens)
            all.TryAdd((token.Chain, token.Address), token);
        return new TokenBook(all.ToImmutable(), _descriptors);
    }

    /// <summary>The book with names for functions and messages. They change words alone: rules see the same effects.</summary>
    public TokenBook With(params IEnumerable<ContractDescriptor> descriptors) => new(_tokens, _descriptors.AddRange(descriptors));

    /// <summary>The token of a contract, or null where it isn't known.</summary>
    /// <param name="chain">The chain id; null finds nothing.</param>
    /// <param name="address">The contract.</param>
    public Token? Find(ulong? chain, EthereumAddress address) => chain is { } number ? _tokens.GetValueOrDefault((number, address)) : null;

    /// <summary>What owners say of a contract, in the order in which it was added.</summary>
    internal IEnumerable<ContractDescriptor> Describing(ulong? chain, EthereumAddress contract) =>
        chain is { } number ? _descriptors.Where(descriptor => descriptor.Deployments.Contains((number, contract))) : [];

    private static Token Of(ulong chain, string address, string symbol, int decimals, bool isWrappedCoin = false) =>
        new(chain, EthereumAddress.Parse(address).Value, symbol, decimals) { IsWrappedCoin = isWrappedCoin };
}
