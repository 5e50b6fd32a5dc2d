using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>Finds what no call can satisfy in the clauses <c>calling</c> and <c>where</c>.</summary>
internal static class CallReach
{
    // The functions of ERC-20, by selector, and the kinds that they are read as.
    private static readonly Dictionary<string, EffectKind[]> TokenFunctions = new(StringComparer.Ordinal)
    {
        ["0xa9059cbb"] = [EffectKind.Transfer],
        ["0x23b872dd"] = [EffectKind.Transfer],
        ["0x095ea7b3"] = [EffectKind.Allowance, EffectKind.Revocation],
    };

    /// <summary>The selectors by which tokens are paid or allowed.</summary>
    public static IEnumerable<string> TokenSelectors => TokenFunctions.Keys;

    /// <summary>The function or argument that can never match, with the cause; null where there is none.</summary>
    public static string? WhyNever(PolicyRule rule, RuleLookups lookups) =>
        rule
            .Functions.Select(WhyMisspelled)
            .Concat(rule.Tests.GroupBy(test => test.Argument).Select(tests => WhyNoValue(rule, tests.Key, [.. tests], lookups)))
            .FirstOrDefault(why => why is not null);

    /// <summary>Why none of a rule's functions has an effect of a kind; null where one may.</summary>
    public static string? WhyNeverOfKind(PolicyRule rule, EffectKind kind)
    {
        var kinds = rule.Functions.Select(function => TokenFunctions.GetValueOrDefault(function.Selector)).ToList();
        return kinds.Count == 0 || kinds.Exists(known => known is null || known.Contains(kind))
            ? null
            : $"{rule.Functions[0]} is of kind {kinds[0]![0].Name()}, not {kind.Name()}; correct the kind or the function";
    }

    // A selector is the hash of one spelling: with 'uint' for 'uint256' it is that of no function.
    private static string? WhyMisspelled(RuleFunction function) =>
        function.Family is not null || function.Name == function.Selector || AbiFunction.Parse(function.Name).Refusal is not { } refusal
            ? null
            : $"{function}: {refusal.Detail}; write its types in full, as in transfer(address,uint256), or give its selector";

    private static string? WhyNoValue(PolicyRule rule, int argument, List<ArgumentTest> tests, RuleLookups lookups)
    {
        // A forbid stops a call that lacks the argument, since it can't judge it.
        if (!rule.Forbids && rule.Functions.All(function => WordsOf(function) < argument))
            return $"arg{argument}, which none of its functions has; arguments count from 1";

        var choices = tests.Select(test => ValuesOf(test, lookups)).OfType<HashSet<UInt256>>().ToList();
        if (choices.Count == 0)
            return null;
        var bounds = tests.Where(test => test.Operator == "<=").Select(test => NumberOf(test.Value)).ToList();
        return choices[0].Any(value => choices.TrueForAll(choice => choice.Contains(value)) && bounds.TrueForAll(most => value <= most))
            ? null
            : $"arg{argument}: no value passes all of '{string.Join(", ", tests)}'; for alternatives write several rules, or a list";
    }

    // Null where the test doesn't list its values.
    private static HashSet<UInt256>? ValuesOf(ArgumentTest test, RuleLookups lookups) =>
        test.Operator switch
        {
            "in" => lookups.Words(test.Value),
            "=" when test.Value != RuleNames.Self => [NumberOf(test.Value)],
            _ => null,
        };

    private static UInt256 NumberOf(string value) => UInt256.TryParse(value, out var number) ? number : RuleNames.WordOf(value)!.Value;

    // Null for a selector, and where an array or a text leaves the number open.
    private static int? WordsOf(RuleFunction function)
    {
        if (function.Name == function.Selector || function.Name.Contains('[', StringComparison.Ordinal))
            return null;
        var types = function.Name.Split(['(', ',', ')'], StringSplitOptions.RemoveEmptyEntries)[1..];
        return types.Any(type => type is "bytes" or "string") ? null : types.Length;
    }
}
