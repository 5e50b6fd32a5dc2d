using System.Collections.Immutable;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Families;

/// <summary>What rules, screeners and callers make of staking, wrapping, named instructions and mistaken payees.</summary>
public sealed class SolanaRuleTests
{
    private const string Hot = Built.SolanaPayer,
        Other = Built.SolanaPayee,
        Usdc = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v",
        Wrapped = "So11111111111111111111111111111111111111112",
        Memo = "Memo4c2pN8afCj432Lb7RMVKi9PbQnnW7ewFFaV3oAH",
        Token = SolanaCall.TokenProgram,
        Stake = SolanaCall.StakeProgram;
    private const ulong Sol = 1_000_000_000;

    private static readonly string Account = SolanaDraft.Somebody("stake");
    private static readonly ImmutableArray<SolanaCall> NewStake = SolanaCall.Stakes(Hot, Other, Sol);
    private static readonly Dictionary<string, ImmutableArray<SolanaCall>> Forms = new()
    {
        ["stake"] = NewStake,
        ["stake in a signer's account"] = SolanaCall.Stakes(Other, Other, Sol, account: Hot),
        ["stake that opens another account"] = NewStake.SetItem(1, NewStake[1] with { Accounts = [Other] }),
        ["stake that delegates another account"] = NewStake.SetItem(2, NewStake[2] with { Accounts = [Usdc, Other, Hot] }),
        ["stake with more moved in"] = NewStake.Insert(2, new(Stake, [17, 0, 0, 0, .. BitConverter.GetBytes(Sol)], Other, Account, Hot)),
        ["stake with a key"] = SolanaCall
            .Stakes(Hot, Other, Sol, account: Hot)
            .SetItem(0, new(SolanaCall.SystemProgram, [0, 0, 0, 0, .. NewStake[0].Data.TakeLast(48)], Hot, Hot)),
        ["assign to itself"] = [SolanaCall.Assigns(Hot, program: Hot)],
        ["unstake"] = [new(Stake, [5, 0, 0, 0], Account, Hot)],
        ["withdraw to another"] = [new(Stake, [4, 0, 0, 0, .. BitConverter.GetBytes(Sol)], Account, Other, Hot)],
        ["wrap"] =
        [
            SolanaCall.CreatesTokenAccount(Hot, Account, Hot, Wrapped),
            SolanaCall.Pays(Hot, Account, Sol),
            new(Token, [17], Account),
        ],
        ["unwrap"] = [new(Token, [9], Account, Hot, Hot)],
        ["transfer"] = SolanaCall.PaysToken(Hot, Other, Usdc, 2_000_000),
        ["burn"] = [new(Token, [8, .. new byte[8]], Account, Usdc, Hot)],
        ["program"] = [new(Other, [0xAB, 0xCD, 1], Hot)],
        ["memo"] = [new(Memo, [65])],
    };

    [Theory]
    [InlineData(true, "stake", $"staking to {Other} each 1 SOL")]
    [InlineData(false, "stake in a signer's account", "staking")]
    [InlineData(false, "stake that opens another account", "staking")]
    [InlineData(false, "stake that delegates another account", "staking each 1 SOL")]
    [InlineData(false, "stake with more moved in", "staking each 1 SOL")]
    [InlineData(true, "unstake", "staking to self each 1 SOL")]
    [InlineData(false, "withdraw to another", "staking")]
    [InlineData(true, "wrap", "transfer to self each 1 SOL, 1 WSOL")]
    [InlineData(true, "unwrap", "transfer to self calling token/CloseAccount")]
    [InlineData(true, "burn", "call calling token/Burn")]
    [InlineData(false, "burn", "call calling token-2022/Burn, token/MintTo")]
    [InlineData(false, "transfer", "call calling token/Burn")]
    [InlineData(true, "program", $"call calling {Other}/0xabcd")]
    [InlineData(false, "program", $"call calling {Other}/0xabce, {Hot}/0xabcd")]
    public void A_permit_fits_only_what_it_names(bool fits, string form, string permit) => Assert.Equal(fits, Permits(form, permit));

    [Theory]
    [InlineData(true, "stake with a key", "ownership to self calling system/CreateAccount")]
    [InlineData(false, "assign to itself", "ownership to self calling system/CreateAccount")]
    [InlineData(true, "assign to itself", "ownership to self")]
    public void Only_calling_keeps_a_permit_for_stake_accounts_from_locking_the_payer(bool fits, string form, string permit) =>
        Assert.Equal(fits, Permits(form, "staking", permit));

    [Theory]
    [InlineData(true, "stake", $"call at {Stake}", "transfer, ownership each 1 SOL")]
    [InlineData(false, "stake", $"call at {Stake}", "transfer, ownership each 0.5 SOL")]
    [InlineData(false, "stake", "call"), InlineData(false, "stake", "readable"), InlineData(true, "stake", "any")]
    [InlineData(true, "withdraw to another", "call"), InlineData(false, "withdraw to another", "readable")]
    [InlineData(true, "wrap", "transfer, call"), InlineData(false, "wrap", "transfer each 1 SOL")]
    [InlineData(true, "transfer", $"call at {Token}", "transfer each 1 USDC"), InlineData(false, "transfer", "transfer each 1 USDC")]
    [InlineData(true, "memo", $"call at {Memo}")]
    public void An_older_policy_lets_its_client_do_what_it_did(bool did, string form, params string[] permits) =>
        Assert.Equal(did, Permits(form, permits));

    [Theory]
    [
        InlineData("token/Nothing"),
        InlineData("token/TransferCheckedWithFee"),
        InlineData("token/0x"),
        InlineData("token/0x1"),
        InlineData("tokens/0x01")
    ]
    public void An_unknown_instruction_is_no_rule(string word) =>
        Assert.NotNull(PolicyRule.Understand($"permit call calling {word}").Refusal);

    [Theory]
    [InlineData(Usdc, "the mint of USDC"), InlineData(Other, "a token's mint"), InlineData(Wrapped, "the mint of wrapped SOL")]
    [InlineData(SolanaCall.SystemProgram, "is a program"), InlineData(Stake, "is a program")]
    [InlineData("1nc1nerator11111111111111111111111111111111", "incinerator")]
    [InlineData("As9EoF2v3M5pPM9ZmqW4652jSknzCDfJGL2Z2phJkZvs", "no key has")]
    public void A_payee_that_is_no_wallet_is_a_loss(string payee, string cause)
    {
        var reading = Read([
            .. SolanaCall.PaysToken(Hot, payee, mint: Other, 1),
            SolanaCall.Pays(Hot, payee, 1),
            new(Token, [9], Account, payee, Hot),
        ]);

        Assert.All(reading.Effects, effect => Assert.Contains(cause, effect.Loss, StringComparison.Ordinal));
        Assert.Contains(Assert.Single(reading.Losses), reading.Warnings);
    }

    [Theory, InlineData("stake", Other), InlineData("withdraw to another", Other), InlineData("transfer", Other), InlineData("wrap", Hot)]
    public void Screeners_and_approvers_get_the_receiver_and_no_false_alarm(string form, string receiver)
    {
        var reading = Read(Forms[form]);
        var sheet = ScreeningSheet.Parse(ScreeningSheet.Of(default, reading, null).ToBytes()).Value;

        Assert.Contains(receiver, sheet.Parties);
        Assert.False(sheet.HasUnknownParty);
        Assert.Matches($"^[a-z]+ (1 SOL|2 USDC) .* {receiver}$", reading.Effects[0].Text);
        Assert.Empty(reading.Losses);
    }

    private static SigningReading Read(ImmutableArray<SolanaCall> calls) =>
        SolanaFamily.Instance.Read(new SolanaDraft(Hot, Hot, Hot, 0) { More = calls }.ToBytes()).Value;

    private static bool Permits(string form, params string[] permits)
    {
        string[] tokens = ["coin SOL 9", $"{Usdc} USDC 6", $"{Wrapped} WSOL 9"];
        var rules = PolicyRules.Create(
            [.. permits.Select(permit => PolicyRule.Understand($"permit {permit} fee 0.005 SOL by local").Value)],
            [.. tokens.Select(token => PolicyToken.Understand($"solana:any/{token}").Value)],
            [],
            []
        );
        return rules.Value.Judge(Read(Forms[form]), Hot, quorum: 1) is Judgement.Permitted;
    }
}
