using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>The policy of docs/build/rules.md, whose three permits run most treasuries, and signatures to try it with.</summary>
internal static class Treasury
{
    public const string Client = "0x52908400098527886E0F7030069857D2E4169EE7",
        Supplier = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
        Stranger = "0xde709f2102306220921060314715629080e2fb77";

    public const string Usdc = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48",
        Self = "0x27b1fdb04752bbc536007a920d24acb045561c26";

    public const string Payouts = "permit transfer of USDC to clients each 5000 USDC total 50000 USDC in 1d fee 0.01 ETH by payouts";

    public const string Book = "permit transfer to book with 2 of desk";

    public const string Rest = "permit readable with 4 of board after 1d";

    public static readonly KeyGrant Caller = new("vaultgrid://client/payouts", Hash256.Of("test", [9]), KeyOperations.Sign);

    public static KeyPolicy Policy(params string[] more) => Of([Payouts, Book, Rest, .. more]);

    public static KeyPolicy Of(params string[] rules) =>
        KeyPolicyTests.Policy() with
        {
            Admins = [.. Enumerable.Range(1, 5).Select(Admin)],
            Permissions = [Caller],
            Rules = RulesOf(rules),
        };

    public static PolicyRules RulesOf(params string[] rules) => TryRules(rules).Value;

    public static Outcome<PolicyRules> TryRules(params string[] rules) =>
        PolicyRules.Create(
            rules.Select(rule => PolicyRule.Understand(rule).Value),
            [Token("eip155:1/coin ETH 18"), Token($"eip155:1/{Usdc} USDC 6"), Token("bitcoin:mainnet/coin BTC 8")],
            [Address($"clients {Client}"), Address($"book {Client}"), Address($"book {Supplier}")],
            [Group("desk 1 2 3"), Group("board 1 2 3 4 5"), Group("guards 4 5")]
        );

    public static PolicyAdmin Admin(int number) => new($"vaultgrid://admin/{number}", Hash256.Of("test", [(byte)number]));

    public static RuleClaim People(params int[] admins) => new() { Approvers = [.. admins.Select(Admin)], Now = DateTimeOffset.UnixEpoch };

    public static RuleClaim Machine(string name = "payouts") => new() { Caller = name, Now = DateTimeOffset.UnixEpoch };

    public static Effect Pay(decimal usdc, string to = Client) =>
        new()
        {
            Kind = EffectKind.Transfer,
            Chain = "eip155:1",
            Text = $"{usdc} USDC to {to}",
            Asset = Usdc,
            Amount = (ulong)(usdc * 1_000_000),
            Beneficiary = to,
            Contract = Usdc,
            Function = "0xa9059cbb",
        };

    public static Effect Send(ulong gwei, string to = Client) =>
        new()
        {
            Kind = EffectKind.Transfer,
            Chain = "eip155:1",
            Text = $"{gwei} gwei to {to}",
            Asset = Effect.Coin,
            Amount = Gwei(gwei),
            Beneficiary = to,
        };

    public static SigningReading Reading(params Effect[] effects) =>
        new()
        {
            Parts = [new SigningPart(DerivationPath.Parse("m/44'/60'/0'/0/0").Value, Hash256.Of("test", []))],
            Effects = [.. effects],
            Chain = "eip155:1",
            Fee = Gwei(2_000_000),
            Spends = ["eip155:1/nonce/7"],
        };

    public static RuleVerdict Decide(
        this KeyPolicy policy,
        SigningReading reading,
        RuleClaim claim,
        Func<LimitUse, bool>? hasRoom = null
    ) =>
        Assert
            .IsType<Judgement.Permitted>(policy.Rules!.Judge(reading, Self, policy.Quorum))
            .Settlement.Decide(claim, hasRoom ?? (use => use.Amount <= use.Limit.Most));

    public static UInt256 Gwei(ulong gwei) => ((UInt256)gwei).TryMultiply(1_000_000_000, out var wei) ? wei : throw new OverflowException();

    private static PolicyToken Token(string text) => PolicyToken.TryParse(text, out var token) ? token : throw new FormatException(text);

    private static NamedAddress Address(string text) =>
        NamedAddress.TryParse(text, out var address) ? address : throw new FormatException(text);

    private static ApproverGroup Group(string text) =>
        ApproverGroup.TryParse(text, out var group) ? group : throw new FormatException(text);
}
