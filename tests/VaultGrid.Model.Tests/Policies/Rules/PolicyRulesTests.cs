using System.Collections.Immutable;
using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Effects;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>What rules make of signatures.</summary>
public sealed class PolicyRulesTests
{
    [Fact]
    public void A_policy_with_rules_is_a_third_version_and_the_others_stay_as_they_were()
    {
        var policy = Policy("forbid delegation, ownership");
        Assert.Equal(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "frozen", "policy-3.json")),
            Encoding.UTF8.GetString(policy.ToUtf8())
        );
        var read = KeyPolicy.Parse(policy.ToUtf8()).Value;
        Assert.Equal(policy, read);
        Assert.Equal(policy.Rules!.Rules, read.Rules!.Rules);
        var (first, last) = (policy.Rules.Rules[0].ToString(), policy.Rules.Rules[^1].ToString());
        var text = Encoding.UTF8.GetString(policy.ToUtf8());
        var swapped = text.Replace(first, "#", StringComparison.Ordinal)
            .Replace(last, first, StringComparison.Ordinal)
            .Replace("#", last, StringComparison.Ordinal);
        Assert.Contains("ordinal order", KeyPolicy.Parse(Encoding.UTF8.GetBytes(swapped)).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Contains(
            "is written as",
            KeyPolicy.Parse(Encoding.UTF8.GetBytes(text.Replace("in 1d", "in 24h", StringComparison.Ordinal))).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.NotNull(KeyPolicy.Parse(Encoding.UTF8.GetBytes(text.Replace("\"v\":3", "\"v\":2", StringComparison.Ordinal))).Refusal);
        Assert.NotNull(
            KeyPolicy.Parse(Encoding.UTF8.GetBytes(text.Replace("desk 1 2 3", "desk 1 2 3 3", StringComparison.Ordinal))).Refusal
        );
        Assert.NotNull(KeyPolicy.Parse(Encoding.UTF8.GetBytes(text.Replace("clients 0x", "others 0x", StringComparison.Ordinal))).Refusal);
    }

    [Theory]
    [InlineData(SigningAlgorithm.EcdsaSecp256k1)]
    [InlineData(SigningAlgorithm.Taproot)]
    [InlineData(SigningAlgorithm.Schnorr)]
    [InlineData(SigningAlgorithm.Ed25519)]
    [InlineData(SigningAlgorithm.Bls)]
    [InlineData(SigningAlgorithm.EcdsaP256)]
    public void Rules_and_what_nobody_can_read_do_not_mix(SigningAlgorithm raw)
    {
        var mixed = Policy() with { Algorithms = [SigningAlgorithm.EthereumTransaction, raw] };
        Assert.Contains("would void the rules", KeyPolicy.Parse(mixed.ToUtf8()).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Groups_have_administrators_of_the_key_and_callers_may_sign()
    {
        Assert.Contains(
            "'board'",
            KeyPolicy.Parse((Policy() with { Admins = [.. Enumerable.Range(1, 4).Select(Admin)] }).ToUtf8()).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "'payouts'",
            KeyPolicy.Parse((Policy() with { Permissions = [] }).ToUtf8()).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "'payouts'",
            KeyPolicy
                .Parse((Policy() with { Permissions = [Caller with { Operations = KeyOperations.Encrypt }] }).ToUtf8())
                .Refusal?.Detail,
            StringComparison.Ordinal
        );
        var pinned = Of(Book) with { KeyId = KeyId.Provisioning, Algorithms = [], Paths = [], Permissions = [] };
        Assert.Contains("no rules", KeyPolicy.Parse(pinned.ToUtf8()).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Three_permits_run_a_treasury()
    {
        var policy = Policy();

        // Payouts without people: listed clients, an amount each, an amount a day.
        var paid = Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(5000)), Machine()));
        Assert.Equal(
            ("USDC", TimeSpan.FromDays(1), (UInt256)5_000_000_000),
            (paid.Limits.Single().Limit.Symbol, paid.Limits[0].Limit.Window, paid.Limits[0].Amount)
        );
        Assert.Equal((UInt256)50_000_000_000, paid.Limits[0].Limit.Most);
        Assert.Equal(RuleLack.Total, Lack(policy.Decide(Reading(Pay(5000)), Machine(), _ => false)));
        Assert.Equal(RuleLack.Caller, Lack(policy.Decide(Reading(Pay(5000)), Machine("desk"))));
        Assert.Equal(RuleLack.Caller, Lack(policy.Decide(Reading(Pay(5000.000001m)), Machine())));
        Assert.Equal(RuleLack.Caller, Lack(policy.Decide(Reading(Pay(1, Supplier)), Machine())));

        // The address book with two of three.
        Assert.Equal(Book, Permit(policy.Decide(Reading(Pay(1_000_000, Supplier)), People(1, 3))));
        Assert.Equal(Book, Permit(policy.Decide(Reading(Send(3, Client)), People(2, 3, 5))));
        Assert.Equal(RuleLack.Approvals, Lack(policy.Decide(Reading(Pay(1, Supplier)), People(1, 4))));

        // Whatever else can be read with four of five, a day later.
        var people = People(1, 2, 3, 5);
        Assert.Equal(people.Now.AddDays(1), Assert.IsType<RuleVerdict.Waiting>(policy.Decide(Reading(Pay(1, Stranger)), people)).Until);
        Assert.Equal(
            Rest,
            Permit(policy.Decide(Reading(Pay(1, Stranger)), people with { Since = _ => people.Now, Now = people.Now.AddDays(1) }))
        );
        var unknown = new Effect
        {
            Kind = EffectKind.Call,
            Chain = "eip155:1",
            Text = "an unknown call",
            Contract = Stranger,
            Function = "0x12345678",
        };
        Assert.Equal(unknown, Assert.IsType<Judgement.Unpermitted>(policy.Rules!.Judge(Reading(unknown), null, policy.Quorum)).Effect);
    }

    [Fact]
    public void Each_effect_needs_one_permit_that_fits_it_whole_and_what_they_take_of_one_is_added_up()
    {
        var policy = Policy();
        Assert.Equal(RuleLack.Each, Lack(policy.Decide(Reading(Pay(3000), Pay(2001)), Machine())));
        Assert.Equal(
            (UInt256)5_000_000_000,
            Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(3000), Pay(2000)), Machine())).Limits.Single().Amount
        );
        Assert.Equal(RuleLack.Caller, Lack(policy.Decide(Reading(Pay(1), Pay(1, Supplier)), Machine())));
        Assert.IsType<Judgement.Unpermitted>(
            RulesOf("permit transfer of USDC", "permit transfer to book").Judge(Reading(Send(1, Stranger)), null, 1)
        );
        Assert.IsType<Judgement.Unpermitted>(RulesOf(Book).Judge(Reading(Pay(1), Pay(1, Stranger)), null, 1));
    }

    [Fact]
    public void Allowances_count_as_spent_and_unlimited_ones_fit_no_limit()
    {
        var policy = Of("permit allowance, transfer of USDC each 100 USDC total 100 USDC in 1d");
        var allowance = Pay(100) with { Kind = EffectKind.Allowance };
        Assert.Equal(
            (UInt256)100_000_000,
            Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(allowance), People(1, 2))).Limits.Single().Amount
        );
        Assert.IsType<Judgement.Unpermitted>(policy.Rules!.Judge(Reading(allowance with { Amount = null }), null, 2));
        Assert.IsType<Judgement.Permitted>(RulesOf("permit allowance of USDC").Judge(Reading(allowance with { Amount = null }), null, 2));
    }

    [Fact]
    public void A_fee_is_limited_counts_once_and_is_none_where_nobody_said_how_high()
    {
        var policy = Of("permit transfer of ETH, USDC total 1 ETH in 1d, 10 USDC in 1d fee 0.002 ETH");
        var use = Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Send(5), Send(6)), People(1, 2))).Limits.Single();
        Assert.Equal(Gwei(2_000_011), use.Amount);
        Assert.Equal(
            ["ETH", "USDC"],
            Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(1)), People(1, 2))).Limits.Select(one => one.Limit.Symbol)
        );
        Assert.IsType<Judgement.Unpermitted>(policy.Rules!.Judge(Reading(Send(1)) with { Fee = Gwei(2_000_001) }, null, 2));
        Assert.IsType<Judgement.Unpermitted>(policy.Rules.Judge(Reading(Send(1)) with { Chain = "eip155:10" }, null, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit transfer by payouts").Judge(Reading(Send(1)), null, 2));
        Assert.IsType<Judgement.Permitted>(
            RulesOf("permit transfer by payouts").Judge(Reading(Send(1)) with { Fee = UInt256.Zero }, null, 2)
        );
        Assert.IsType<Judgement.Permitted>(RulesOf("permit transfer").Judge(Reading(Send(1)) with { Fee = UInt256.MaxValue }, null, 2));
    }

    [Fact]
    public void Payments_of_nothing_take_fees_which_a_total_in_the_coin_limits()
    {
        static ImmutableArray<LimitUse> Limits(string total) =>
            Assert
                .IsType<RuleVerdict.Admitted>(
                    Of($"permit transfer of USDC to clients total {total} fee 0.01 ETH by payouts").Decide(Reading(Pay(0)), Machine())
                )
                .Limits;
        Assert.Empty(Limits("50000 USDC in 1d"));
        Assert.Equal(
            ("ETH", Gwei(2_000_000)),
            Limits("0.2 ETH in 1d, 50000 USDC in 1d").Select(use => (use.Limit.Symbol, use.Amount)).Single()
        );
    }

    public static TheoryData<string, bool> Forbids =>
        new()
        {
            { "forbid transfer", true },
            { "forbid allowance", false },
            { "forbid any of USDC", true },
            { "forbid any of ETH", false },
            { "forbid any to clients", true },
            { "forbid any to self", false },
            { "forbid any on eip155:1", true },
            { "forbid any on eip155:10", false },
            { "forbid any from m/44'/60'/0'/0/*", true },
            { "forbid any from m/44'/60'/1'/0/*", false },
            { $"forbid any at {Usdc}", true },
            { "forbid any at book", false },
            { "forbid any calling transfer(address,uint256)", true },
            { "forbid any calling approve(address,uint256)", false },
            // There are no arguments here, so nobody can say that they are others.
            { "forbid any calling transfer(address,uint256) where arg2 = 7", true },
        };

    [Theory, MemberData(nameof(Forbids))]
    public void Any_rule_that_forbids_wins(string rule, bool wins)
    {
        var judged = RulesOf("permit any", rule).Judge(Reading(Pay(1)), Self, 2);
        if (wins)
            Assert.Equal(rule, Assert.IsType<Judgement.Forbidden>(judged).Rule.ToString());
        else
            Assert.IsType<Judgement.Permitted>(judged);
    }

    [Fact]
    public void What_a_forbidding_rule_can_not_judge_is_forbidden_and_fits_no_permit()
    {
        var call = new Effect
        {
            Kind = EffectKind.Call,
            Chain = "eip155:1",
            Text = "who knows",
        };
        foreach (var clause in (string[])["of USDC", "to clients", $"at {Usdc}", "calling transfer(address,uint256)"])
        {
            Assert.IsType<Judgement.Forbidden>(RulesOf("permit any", $"forbid any {clause}").Judge(Reading(call), null, 2));
            Assert.IsType<Judgement.Unpermitted>(RulesOf($"permit any {clause}").Judge(Reading(call), null, 2));
        }

        var everywhere = new Effect
        {
            Kind = EffectKind.Delegation,
            Chain = "eip155:*",
            Text = "on every chain",
            Beneficiary = Client,
        };
        Assert.IsType<Judgement.Forbidden>(RulesOf("permit any", "forbid any on eip155:10").Judge(Reading(everywhere), null, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit any on eip155:1").Judge(Reading(everywhere), null, 2));
        Assert.IsType<Judgement.Permitted>(RulesOf("permit any", "forbid any on bitcoin:mainnet").Judge(Reading(everywhere), null, 2));
        Assert.IsType<Judgement.Forbidden>(RulesOf("permit any", "forbid any to self").Judge(Reading(Pay(1)), null, 2));
    }

    [Fact]
    public void Power_over_an_account_fits_no_amount_and_may_be_used_for_anything()
    {
        // What a Safe's owner lets happen: code of somebody's runs as the Safe, a module may do anything with it from now on.
        var runs = EthereumSamples.Read(
            EthereumSamples.Safe,
            EthereumSamples.Executes(EthereumSamples.Bob, [1, 2, 3, 4], operation: 1)
        ) with
        {
            Fee = UInt256.Zero,
        };
        var module = EthereumSamples.Read(EthereumSamples.Safe, CallData.Of("enableModule(address)", EthereumSamples.Bob)) with
        {
            Fee = UInt256.Zero,
        };
        foreach (var reading in (SigningReading[])[runs, module])
        {
            var kind = reading.Effects.Single().Kind.Name();
            foreach (var amount in (string[])["each 5 USDC", "total 5 ETH in 1d"])
            {
                Assert.IsType<Judgement.Unpermitted>(RulesOf($"permit readable {amount} by payouts").Judge(reading, null, 2));
                Assert.IsType<Judgement.Unpermitted>(RulesOf($"permit any {amount} by payouts").Judge(reading, null, 2));
                Assert.IsType<Judgement.Permitted>(RulesOf($"permit {kind}, transfer {amount} by payouts").Judge(reading, null, 2));
            }

            Assert.IsType<Judgement.Permitted>(RulesOf("permit readable by payouts").Judge(reading, null, 2));
        }

        foreach (var clause in (string[])["of USDC", "to clients", $"at {Usdc}", "calling transfer(address,uint256)"])
        {
            Assert.IsType<Judgement.Forbidden>(RulesOf("permit any", $"forbid any {clause}").Judge(runs, null, 2));
            Assert.IsType<Judgement.Permitted>(RulesOf("permit any", $"forbid delegation {clause}").Judge(runs, null, 2));
        }

        Assert.IsType<Judgement.Permitted>(RulesOf($"permit delegation to {EthereumSamples.Bob}").Judge(runs, null, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit any to clients").Judge(runs, null, 2));
    }

    [Fact]
    public void Functions_are_permitted_with_their_arguments()
    {
        var rules = RulesOf(
            $"permit call at {Stranger} calling deposit(uint256,address,address) where arg1 <= 1000, arg2 = self, arg3 in clients each 1 ETH"
        );
        Assert.True(RuleFunction.TryParse("deposit(uint256,address,address)", out var function));
        var call = new Effect
        {
            Kind = EffectKind.Call,
            Chain = "eip155:1",
            Text = "a deposit",
            Contract = Stranger.ToUpperInvariant().Replace("0X", "0x", StringComparison.Ordinal),
            Function = function.Selector,
            Arguments = Words(1000, Self, Client),
        };
        Assert.IsType<Judgement.Permitted>(rules.Judge(Reading(call), Self, 2));
        foreach (
            var wrong in new[] { Words(1001, Self, Client), Words(1000, Client, Client), Words(1000, Self, Supplier), Words(1000, Self) }
        )
            Assert.Equal(
                "where",
                Assert.IsType<Judgement.Unpermitted>(rules.Judge(Reading(call with { Arguments = wrong }), Self, 2)).Misfits.Single().Clause
            );
        Assert.IsType<Judgement.Unpermitted>(rules.Judge(Reading(call), null, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit call each 1 ETH").Judge(Reading(call), Self, 2));
    }

    [Fact]
    public void Dirt_beside_an_argument_escapes_no_rule_that_forbids_it()
    {
        const string Function = "pay(bytes,(address,uint8)[2],address)";
        var selector = Hex.Encode(CallData.Of(Function).AsSpan(0, 4));
        var (one, two) = (new CallData.Struct(Supplier, 0), new CallData.Struct(Client, 1));
        var call = CallData.Of(Function, new byte[3], new CallData.Struct(one, two), Stranger);
        foreach (
            var (test, byNameAlone, dirt) in new[]
            {
                ($"arg2 = {Supplier}", false, 4 + 32),
                ("arg2 in book", false, 4 + 43),
                ("arg5 = 1", true, 4 + 158),
                ("arg3 <= 1", true, 4 + 64),
                ("arg6 = self", false, 4 + 160),
            }
        )
        {
            foreach (var name in byNameAlone ? [Function] : (string[])[Function, selector])
            {
                var rules = RulesOf("permit any", $"forbid any calling {name} where {test}");
                Judgement Judge(byte[] data) => rules.Judge(EthereumSamples.Read(EthereumSamples.Unknown, data), Stranger, 2);
                Assert.IsType<Judgement.Forbidden>(Judge(call));
                byte[] dirty = [.. call];
                dirty[dirt] = 1;
                Assert.IsType<Judgement.Forbidden>(Judge(dirty));
                Assert.IsType<Judgement.Permitted>(
                    Judge(
                        CallData.Of(
                            Function,
                            new byte[3],
                            new CallData.Struct(new CallData.Struct(Stranger, 2), new CallData.Struct(Client, 2)),
                            Client
                        )
                    )
                );
                Assert.IsType<Judgement.Unpermitted>(
                    RulesOf($"permit any calling {name} where {test}")
                        .Judge(EthereumSamples.Read(EthereumSamples.Unknown, dirty), Stranger, 2)
                );
            }
        }
    }

    [Fact]
    public void What_pays_nobody_moves_coins_to_the_account_itself()
    {
        Assert.IsType<Judgement.Permitted>(RulesOf("permit transfer to self").Judge(Reading(), null, 2));
        Assert.IsType<Judgement.Permitted>(RulesOf("permit transfer to clients").Judge(Reading(), Client, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit transfer to clients").Judge(Reading(), Self, 2));
        Assert.IsType<Judgement.Unpermitted>(RulesOf("permit message").Judge(Reading(), Self, 2));
    }

    [Fact]
    public void Permits_end_ask_for_groups_together_and_fall_back_to_the_quorum()
    {
        var policy = Of("permit transfer of USDC until 1970-01-02T00:00:00Z", "permit transfer of ETH with 1 of desk, 1 of guards");
        Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(1)), People(1, 5)));
        Assert.Equal(RuleLack.Approvals, Lack(policy.Decide(Reading(Pay(1)), People(5))));
        Assert.Equal(RuleLack.Ended, Lack(policy.Decide(Reading(Pay(1)), People(1, 5) with { Now = DateTimeOffset.UnixEpoch.AddDays(1) })));
        Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Send(1)), People(1, 5)));
        Assert.Equal(RuleLack.Approvals, Lack(policy.Decide(Reading(Send(1)), People(1, 2, 3))));
    }

    [Fact]
    public void Who_raises_an_amount_goes_on_with_the_same_count()
    {
        static string Count(string rule) =>
            Assert.IsType<RuleVerdict.Admitted>(Of(rule).Decide(Reading(Pay(1)), People(1, 2))).Limits.Single().Limit.Name;
        var count = Count("permit transfer total 10 USDC in 1d");
        Assert.Equal(count, Count("permit transfer each 5 USDC total 20 USDC in 1d fee 1 ETH until 2030-01-01T00:00:00Z"));
        Assert.NotEqual(count, Count("permit transfer total 10 USDC in 2d"));
        Assert.NotEqual(count, Count("permit transfer of USDC total 10 USDC in 1d"));
    }

    private static RuleLack Lack(RuleVerdict verdict) => Assert.IsType<RuleVerdict.Lacking>(verdict).Permits[0].Lack;

    private static string Permit(RuleVerdict verdict) => Assert.IsType<RuleVerdict.Admitted>(verdict).Permits.Single().Permit.ToString();

    private static byte[] Words(ulong number, params string[] addresses)
    {
        var words = new byte[UInt256.Size * (1 + addresses.Length)];
        ((UInt256)number).WriteBigEndian(words);
        for (var i = 0; i < addresses.Length; i++)
            EthereumAddress.Parse(addresses[i]).Value.AsSpan().CopyTo(words.AsSpan((UInt256.Size * (i + 1)) + 12));
        return words;
    }
}
