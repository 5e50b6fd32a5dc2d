using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>Rules from lines as a file has them, and what they say of a reading.</summary>
internal static class Written
{
    public const string Ether = "token eip155:1/coin ETH 18",
        Dollar = $"token eip155:1/{Treasury.Usdc} USDC 6";

    public const string Bitcoin = "token bitcoin:mainnet/coin BTC 8";

    public static PolicyRules Lines(params string[] lines)
    {
        IEnumerable<string> Behind(string word) =>
            lines.Where(line => line.StartsWith(word, StringComparison.Ordinal)).Select(line => line[word.Length..]);

        return PolicyRules
            .Create(
                lines.Where(line => line.Split(' ')[0] is "permit" or "forbid").Select(line => PolicyRule.Understand(line).Value),
                Behind("token ").Select(line => PolicyToken.Understand(line).Value),
                Behind("list ").Select(line => NamedAddress.Understand(line).Value),
                []
            )
            .Value;
    }

    /// <summary><c>permitted</c>, <c>forbidden</c>, or the clause at which the first permit doesn't fit.</summary>
    public static string Say(this PolicyRules rules, SigningReading reading) =>
        rules.Judge(reading, Treasury.Self, 2) switch
        {
            Judgement.Unpermitted unpermitted => unpermitted.Misfits[0].Clause,
            Judgement.Forbidden => "forbidden",
            _ => "permitted",
        };

    /// <summary>The rules as an enclave reads them from a stored policy.</summary>
    public static PolicyRules Stored(this PolicyRules rules) =>
        KeyPolicy.Parse((Treasury.Policy() with { Rules = rules }).ToUtf8()).Value.Rules!;
}
