using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>The clauses <c>calling</c> and <c>where</c> of one rule, asked of one call at a time.</summary>
internal sealed class RuleCalls
{
    // The greatest word that is an address: the ABI gives it 20 bytes.
    private static readonly UInt256 GreatestAddress = UInt256.FromBigEndian(Enumerable.Repeat(byte.MaxValue, 20).ToArray());

    // By selector. The value is null where the rule gives no types.
    private readonly Dictionary<string, AbiFunction?> _functions;
    private readonly (int Place, Func<UInt256, RuleCase, Fit> Fits)[] _tests;

    public RuleCalls(PolicyRule rule, RuleLookups lookups)
    {
        _functions = rule
            .Functions.Where(function => function.Family is null)
            .DistinctBy(function => function.Selector)
            .ToDictionary(
                function => function.Selector,
                function => AbiFunction.Parse(function.Name).Is(out var type, out _) ? type : null,
                StringComparer.Ordinal
            );
        _tests = [.. rule.Tests.Select(test => (test.Argument - 1, Test(test, lookups)))];
    }

    /// <summary>Says whether the rule names a call's function.</summary>
    public Fit Calling(CallFrame call) => Fits.Of(call.Function is { } function && _functions.ContainsKey(function.ToLowerInvariant()));

    /// <summary>Says whether the rule names a call's function, and all its tests hold for this call's arguments.</summary>
    public Fit Where(CallFrame call, RuleCase judged)
    {
        if (call.Function is null || !_functions.TryGetValue(call.Function.ToLowerInvariant(), out var type))
            return Fit.No;
        return Fits.All(
            _tests.Select(test =>
            {
                if (call.Arguments.Length < (test.Place + 1) * UInt256.Size)
                    return Fit.Unknown;
                var word = call.Arguments.Span.Slice(test.Place * UInt256.Size, UInt256.Size);

                // Some contracts pass over what doesn't belong into a word: to them it is another value than here.
                return type?.Holds(test.Place, word) == false ? Fit.Unknown : test.Fits(UInt256.FromBigEndian(word), judged);
            })
        );
    }

    private static Func<UInt256, RuleCase, Fit> Test(ArgumentTest test, RuleLookups lookups)
    {
        if (test.Operator == "in")
        {
            var words = lookups.Words(test.Value);
            return (word, _) => IsAddress(word, words.Contains(word));
        }

        if (test.Value == RuleNames.Self)
            return (word, judged) =>
                judged.Self is { } self && RuleNames.WordOf(self) is { } own ? IsAddress(word, word == own) : Fit.Unknown;
        if (!UInt256.TryParse(test.Value, out var wanted))
            return (word, _) => IsAddress(word, word == RuleNames.WordOf(test.Value));
        return test.Operator == "=" ? (word, _) => Fits.Of(word == wanted) : (word, _) => Fits.Of(word <= wanted);
    }

    // A selector says nothing of types, so a word that is too large for an address may still be taken for one.
    private static Fit IsAddress(UInt256 word, bool fits) => fits || word <= GreatestAddress ? Fits.Of(fits) : Fit.Unknown;
}
