using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>What holds for whatever rules and whatever signatures.</summary>
[Long]
public sealed class RulePropertyTests
{
    private const int Rounds = 1_000;

    private static readonly string[] What =
    [
        "any",
        "readable",
        "transfer",
        "allowance",
        "call",
        "allowance, transfer",
        "message, transfer",
    ];
    private static readonly string[] Clauses =
    [
        "of USDC",
        "of ETH",
        "to clients",
        "to book",
        "to self",
        "on eip155:1",
        "on eip155:10",
        "from m/44'/60'/0'/0/*",
        $"at {Usdc}",
        "calling transfer(address,uint256)",
    ];

    private static readonly string[] Terms =
    [
        "each 7 USDC",
        "each 5 ETH, 9 USDC",
        "fee 0.002 ETH",
        "fee 0.001 ETH",
        "with 1 of desk",
        "with 2 of board",
        "by payouts",
        "after 1d",
        "total 20 USDC in 1d",
        "total 1 ETH in 2d",
    ];

    [Fact]
    public void An_added_forbid_never_allows_more() =>
        Try(
            (random, rules, reading, claim) =>
            {
                var added = Rule(random, "forbid");
                if (rules.Contains(added))
                    return;
                var (before, after) = (Decide(rules, reading, claim), Decide([.. rules, added], reading, claim));
                if (after is RuleVerdict.Admitted)
                    Assert.IsType<RuleVerdict.Admitted>(before);
            }
        );

    [Fact]
    public void Order_plays_no_part() =>
        Try(
            (random, rules, reading, claim) =>
            {
                var shuffled = rules.ToArray();
                random.Shuffle(shuffled);
                Assert.Equal(RulesOf(rules).Rules, RulesOf(shuffled).Rules);
                Assert.Equal(Decide(rules, reading, claim)?.ToString(), Decide(shuffled, reading, claim)?.ToString());
            }
        );

    [Fact]
    public void What_is_admitted_has_permits_that_fit_and_amounts_within_them() =>
        Try(
            (_, rules, reading, claim) =>
            {
                if (Decide(rules, reading, claim) is not RuleVerdict.Admitted admitted)
                    return;
                Assert.Equal(reading.Effects, admitted.Permits.Select(one => one.Effect));
                foreach (var of in admitted.Permits.GroupBy(one => one.Permit))
                {
                    Assert.Equal(claim.Caller is not null, of.Key.Callers.Length > 0);
                    Assert.Null(of.Key.Delay);
                    foreach (
                        var (symbol, asset, unit) in ((string, string, ulong)[])
                            [("USDC", Usdc, 1_000_000), ("ETH", Effect.Coin, 1_000_000_000_000_000_000)]
                    )
                    {
                        if (of.Key.Each.FirstOrDefault(amount => amount.Symbol == symbol) is not { } most)
                            continue;
                        Assert.True(
                            Sum(of.Where(one => one.Effect.Asset == asset).Select(one => one.Effect.Amount!.Value))
                                <= ulong.Parse(most.Number, System.Globalization.CultureInfo.InvariantCulture) * unit
                        );
                    }
                }

                Assert.All(admitted.Limits, use => Assert.True(use.Amount <= use.Limit.Most));
            }
        );

    private static UInt256 Sum(IEnumerable<UInt256> amounts) =>
        amounts.Aggregate(UInt256.Zero, (sum, amount) => sum.TryAdd(amount, out var next) ? next : throw new OverflowException());

    private static RuleVerdict? Decide(string[] rules, SigningReading reading, RuleClaim claim) =>
        RulesOf(rules).Judge(reading, Self, 2) is Judgement.Permitted permitted
            ? permitted.Settlement.Decide(claim, use => use.Amount <= use.Limit.Most)
            : null;

    private static void Try(Action<Random, string[], SigningReading, RuleClaim> property)
    {
        var random = Seeded.New(out var seed);
        var admitted = 0;
        for (var round = 0; round < Rounds; round++)
        {
            string[] rules =
            [
                .. Enumerable
                    .Range(0, random.Next(1, 6))
                    .Select(_ => Rule(random, random.Next(4) == 0 ? "forbid" : "permit"))
                    .Distinct(StringComparer.Ordinal),
            ];
            if (TryRules(rules).Refusal is not null)
                continue;
            var reading = Reading([.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => One(random))]) with
            {
                Fee = Gwei((ulong)random.Next(3) * 1_000_000),
            };
            var claim = random.Next(4) == 0 ? Machine() : People([.. Enumerable.Range(1, 5).Where(_ => random.Next(2) == 0)]);
            if (Decide(rules, reading, claim) is RuleVerdict.Admitted)
                admitted++;
            try
            {
                property(random, rules, reading, claim);
            }
            catch (Exception failure)
            {
                throw new Xunit.Sdk.XunitException(
                    $"{string.Join('\n', rules)}\n{string.Join('\n', reading.Effects)}\n{claim}\n{seed}",
                    failure
                );
            }
        }

        Assert.True(admitted > Rounds / 100, $"{admitted} of {Rounds} admitted, so this tried little; {seed}");
    }

    private static string Rule(Random random, string verb)
    {
        var clauses = Clauses
            .Where(_ => random.Next(8) == 0)
            .Concat(verb == "forbid" ? [] : Terms.Where(_ => random.Next(8) == 0))
            .GroupBy(clause => clause.Split(' ')[0])
            .Select(same => same.First());
        var text = string.Join(' ', clauses.Prepend($"{verb} {What[random.Next(What.Length)]}"));
        return PolicyRule.Understand(text).Is(out var rule, out _) ? rule.ToString() : $"{verb} transfer";
    }

    private static Effect One(Random random)
    {
        var to = new[] { Client, Supplier, Stranger, Self }[random.Next(4)];
        return random.Next(4) switch
        {
            0 => Pay(random.Next(1, 12), to),
            1 => Send((ulong)random.Next(1, 7) * 1_000_000_000, to),
            2 => Pay(random.Next(1, 12), to) with { Kind = EffectKind.Allowance, Amount = random.Next(2) == 0 ? null : 5_000_000 },
            _ => new Effect
            {
                Kind = random.Next(2) == 0 ? EffectKind.Call : EffectKind.Message,
                Chain = random.Next(2) == 0 ? "eip155:1" : "",
                Text = "something",
            },
        };
    }
}
