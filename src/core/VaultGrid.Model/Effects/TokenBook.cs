using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Names that were approved: tokens whose amounts are shown in whole units, and what owners of contracts call their functions (ERC-7730).
/// Other tokens are told in smallest units, with their contract.
/// </summary>
public sealed partial class TokenBook
{
    private readonly ImmutableDictionary<(string Chain, string Contract), Token> _tokens;
    private readonly ImmutableList<ContractDescriptor> _descriptors;

    private TokenBook(ImmutableDictionary<(string Chain, string Contract), Token> tokens, ImmutableList<ContractDescriptor> descriptors) =>
        (_tokens, _descriptors) = (tokens, descriptors);

    /// <summary>The well-known tokens that need nobody's approval.</summary>
    public static TokenBook BuiltIn { get; } =
        new TokenBook(ImmutableDictionary<(string Chain, string Contract), Token>.Empty, []).With(
            ChainFamilies.All.SelectMany(family => family.WellKnownTokens)
        );

    /// <summary>
    /// All tokens, in the same order in every process, and a policy's own before the well-known ones. Where a stored policy gave its token
    /// a well-known symbol, the first with that symbol is the one that the policy's rules mean.
    /// </summary>
    /// <remarks>Without the well-known tokens of a <see cref="SignOnlyFamily"/>: programs ask each token here for its chain id.</remarks>
    public IEnumerable<Token> All =>
        field ??= _tokens
            .Values.Except(SignOnlyFamily.All.SelectMany(family => family.WellKnownTokens))
            .OrderBy(token => BuiltIn._tokens.ContainsKey((token.ChainName, token.Contract)))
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
            all.TryAdd((token.ChainName, token.Contract), token);
        return new TokenBook(all.ToImmutable(), _descriptors);
    }

    /// <summary>The book with names for functions and messages. They change words alone: rules see the same effects.</summary>
    public TokenBook With(params IEnumerable<ContractDescriptor> descriptors) => new(_tokens, _descriptors.AddRange(descriptors));

    /// <summary>The token of a contract, or null where it isn't known.</summary>
    /// <param name="chain">As <see cref="Effect.Chain"/>.</param>
    /// <param name="contract">As <see cref="Effect.Asset"/>.</param>
    public Token? Find(string chain, string contract) => _tokens.GetValueOrDefault((chain, contract));

    /// <summary>The contracts of a chain's tokens, in no order.</summary>
    internal IEnumerable<string> ContractsOn(string chain) =>
        _tokens.Keys.Where(key => key.Chain == chain && key.Contract != Effect.Coin).Select(key => key.Contract);
}
