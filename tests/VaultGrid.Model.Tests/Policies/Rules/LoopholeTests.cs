using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

public sealed class LoopholeTests
{
    private const string Router = "0xde709f2102306220921060314715629080e2fb77";
    private const string Limited = $"permit transfer to {Client} from m/0/0 each 1000 USDC total 5000 USDC in 1d by payouts";
    private const string Unread = "pay all USDC to a stranger by a call that can't be read";
    private const string OnTron = "tron:any/TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t USDT";
    private const string OnSolana = "solana:any/Es9vMFrzaCERmJfrF4H2FYD4KCoNkY11McCe8BenwNYB USDT";

    [Theory]
    [InlineData("call", Unread)]
    [InlineData("call from m/0/* fee-total 1 ETH in 1d", Unread)]
    [InlineData($"call at {Usdc}", Unread)]
    [InlineData("call calling transfer(address,uint256) each 1 USDC", Unread)]
    [InlineData("any", "pay all USDC to a stranger,")]
    [InlineData("readable", "pay all USDC to a stranger,")]
    [InlineData($"transfer to {Client}", $"pay all USDC to {Client},")]
    [InlineData("transfer each 5 USDC", "pay all USDC to a stranger in many small payments")]
    [InlineData("allowance of USDC", "allow a stranger to take all USDC")]
    [InlineData("delegation", "give the whole account to the code of a stranger")]
    [InlineData("ownership each 1 USDC", "make a stranger the owner")]
    public void A_way_around_a_clients_limits_is_told_with_an_example(string permit, string example)
    {
        var warning = Assert.Single(RuleReview.Loopholes(Lines(Ether, Dollar, Limited, $"permit {permit} by payouts")));

        Assert.StartsWith($"LIMITS UNDONE: 'permit {permit} by payouts' lets payouts {example}", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("permit any")]
    [InlineData("permit call by other")]
    [InlineData("permit call from m/1/* by payouts")]
    [InlineData("permit call on eip155:137 by payouts")]
    [InlineData($"permit call at {Router} by payouts")]
    [InlineData("permit call calling claim() by payouts")]
    [InlineData($"permit transfer to {Router}, m/0/0, self by payouts")]
    [InlineData("permit message, revocation by payouts")]
    [InlineData("permit any total 5 USDC in 1d by payouts")]
    [InlineData("permit call by payouts", $"forbid call at {Usdc}")]
    public void A_permit_that_leaves_the_limits_whole_gets_no_warning(params string[] lines) =>
        Assert.Empty(RuleReview.Loopholes(Lines([Ether, Dollar, Limited, .. lines])));

    [Theory]
    [InlineData(OnTron, "call", 1)]
    [InlineData(OnTron, "call calling TriggerSmartContract", 1)]
    [InlineData(OnTron, "call calling VoteWitnessContract", 0)]
    [InlineData(OnTron, "lending, staking", 0)]
    [InlineData(OnSolana, "call", 1)]
    [InlineData(OnSolana, "call at TokenkegQfeZyiNwAJbNbGKPFXCWuBvf9Ss623VQ5DA", 1)]
    public void Each_family_says_which_calls_move_funds(string token, string permit, int warnings)
    {
        var rules = Lines($"token {token} 6", "permit transfer each 1000 USDT by payouts", $"permit {permit} by payouts");

        Assert.Equal(warnings, RuleReview.Loopholes(rules).Count);
    }

    [Theory]
    [InlineData("call calling DelegateResourceContract", 1)]
    [InlineData("any calling FreezeBalanceV2Contract", 1)]
    [InlineData("lending calling DelegateResourceContract", 1)]
    [InlineData("staking calling stake/DelegateStake", 1)]
    [InlineData("call calling DelegateResourceContract each 1 TRX", 0)]
    [InlineData("lending calling UnDelegateResourceContract", 0)]
    [InlineData("staking calling WithdrawBalanceContract", 0)]
    [InlineData("staking calling stake/Deactivate", 0)]
    public void Only_an_operation_that_binds_coins_undoes_limits_on_staking_and_lending(string permit, int warnings)
    {
        var rules = Lines(
            "token tron:any/coin TRX 6",
            "token solana:any/coin SOL 9",
            "permit lending, staking each 5 SOL, 7000 TRX by payouts",
            $"permit {permit} by payouts"
        );

        Assert.Equal(warnings, RuleReview.Loopholes(rules).Count);
    }

    [Fact]
    public void Limits_on_payments_are_cited_before_others()
    {
        const string Payouts = "permit transfer each 1000 USDT by payouts";
        var rules = Lines(
            "token tron:any/coin TRX 6",
            $"token {OnTron} 6",
            "permit lending each 7000 TRX by payouts",
            Payouts,
            "permit call by payouts"
        );

        Assert.Contains($"in spite of '{Payouts}'", Assert.Single(RuleReview.Loopholes(rules)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("call", 0)]
    [InlineData("any", 1)]
    public void In_Bitcoin_a_call_is_only_data(string kind, int warnings) =>
        Assert.Equal(
            warnings,
            RuleReview.Loopholes(Lines(Bitcoin, "permit transfer each 1 BTC by payouts", $"permit {kind} by payouts")).Count
        );
}
