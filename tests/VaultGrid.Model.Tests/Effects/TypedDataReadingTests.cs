using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

public sealed class TypedDataReadingTests
{
    private const string Erc2612 = "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)";
    private const string Dai = "Permit(address holder,address spender,uint256 nonce,uint256 expiry,bool allowed)";
    private const string Details = "PermitDetails(address token,uint160 amount,uint48 expiration,uint48 nonce)";
    private const string Permissions = "TokenPermissions(address token,uint256 amount)";
    private const string Authorization =
        "WithAuthorization(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)";
    private const string SafeTx =
        "SafeTx(address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,uint256 baseGas,uint256 gasPrice,address gasToken,address refundReceiver,uint256 nonce)";

    private static readonly string Pay =
        $$"""{"from":"{{Alice}}","to":"{{Bob}}","value":"5000000","validAfter":0,"validBefore":9,"nonce":"{{SomeHash}}"}""";

    private static readonly (string Hash, string Type, string Contract, string Message, EffectKind Kind, string Asset)[] Known =
    [
        (
            "6e71edae",
            Erc2612,
            Usdc,
            $$"""{"owner":"{{Alice}}","spender":"{{Bob}}","value":"5000000","nonce":3,"deadline":9}""",
            EffectKind.Allowance,
            Usdc
        ),
        (
            "ea2aa0a1",
            Dai,
            Usdc,
            $$"""{"holder":"{{Alice}}","spender":"{{Bob}}","nonce":3,"expiry":0,"allowed":true}""",
            EffectKind.Allowance,
            Usdc
        ),
        (
            "f3841cd1",
            "PermitSingle(PermitDetails details,address spender,uint256 sigDeadline)" + Details,
            Permit2,
            $$$"""{"details":{"token":"{{{Usdc}}}","amount":"5000000","expiration":9,"nonce":3},"spender":"{{{Bob}}}","sigDeadline":9}""",
            EffectKind.Allowance,
            Usdc
        ),
        (
            "af1b0d30",
            "PermitBatch(PermitDetails[] details,address spender,uint256 sigDeadline)" + Details,
            Permit2,
            $$$"""{"details":[{"token":"{{{Usdc}}}","amount":"5000000","expiration":9,"nonce":3}],"spender":"{{{Bob}}}","sigDeadline":9}""",
            EffectKind.Allowance,
            Usdc
        ),
        (
            "939c21a4",
            "PermitTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline)" + Permissions,
            Permit2,
            $$$"""{"permitted":{"token":"{{{Usdc}}}","amount":"5000000"},"spender":"{{{Bob}}}","nonce":3,"deadline":9}""",
            EffectKind.Allowance,
            Usdc
        ),
        (
            "fcf35f5a",
            "PermitBatchTransferFrom(TokenPermissions[] permitted,address spender,uint256 nonce,uint256 deadline)" + Permissions,
            Permit2,
            $$$"""{"permitted":[{"token":"{{{Usdc}}}","amount":"5000000"}],"spender":"{{{Bob}}}","nonce":3,"deadline":9}""",
            EffectKind.Allowance,
            Usdc
        ),
        ("7c7c6cdb", "Transfer" + Authorization, Usdc, Pay, EffectKind.Transfer, Usdc),
        ("d099cc98", "Receive" + Authorization, Usdc, Pay, EffectKind.Transfer, Usdc),
    ];

    [Fact]
    public void Every_known_message_has_its_hash_and_its_effect()
    {
        foreach (var (hash, type, contract, message, kind, asset) in Known)
        {
            var reading = Read(type, contract, message);
            var effect = Assert.Single(reading.Effects);
            Assert.StartsWith("0x" + hash, effect.Function, StringComparison.Ordinal);
            Assert.Equal(
                (kind, asset, Bob, contract, "eip155:1"),
                (effect.Kind, effect.Asset, effect.Beneficiary, effect.Contract, effect.Chain)
            );
            if (type != Dai)
                Assert.Equal(5_000_000ul, effect.Amount!.Value);
            Assert.DoesNotContain(effect.Text, c => c is < ' ' or > '~');
        }
    }

    [Fact]
    public void A_permit_without_amount_or_end_is_one_for_everything_and_ever()
    {
        var reading = Read(Dai, Usdc, Known[1].Message);
        Assert.Null(reading.Effects[0].Amount);
        Assert.StartsWith("UNLIMITED", reading.Effects[0].Text, StringComparison.Ordinal);
        Assert.Equal(
            EffectKind.Revocation,
            Read(Dai, Usdc, Known[1].Message.Replace("true", "false", StringComparison.Ordinal)).Effects[0].Kind
        );
        var largest = (UInt256.MaxValue.ToString(), "1461501637330902918203684832716283019655932542975");
        Assert.Null(Read(Erc2612, Usdc, Known[0].Message.Replace("5000000", largest.Item1, StringComparison.Ordinal)).Effects[0].Amount);
        Assert.Null(
            Read(Known[2].Type, Permit2, Known[2].Message.Replace("5000000", largest.Item2, StringComparison.Ordinal)).Effects[0].Amount
        );
    }

    [Fact]
    public void A_witness_of_any_type_may_stand_behind_a_permit_and_nothing_else()
    {
        const string Start =
            "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,Order witness";
        const string Order = "Order(uint256 id)";
        var message = Known[4].Message[..^1];
        var witnessed = Read($"{Start}){Order}{Permissions}", Permit2, message + ",\"witness\":{\"id\":1}}").Effects;
        Assert.Equal([EffectKind.Allowance, EffectKind.Call], witnessed.Select(effect => effect.Kind));
        Assert.Equal(
            EffectKind.Call,
            Read($"{Start},uint256 more){Order}{Permissions}", Permit2, message + ",\"witness\":{\"id\":1},\"more\":1}").Effects[0].Kind
        );
        Assert.Equal(EffectKind.Call, Read($"{Start}){Order}{Permissions}", Unknown, message + ",\"witness\":{\"id\":1}}").Effects[0].Kind);
    }

    [Fact]
    public void What_a_safe_does_is_read_as_if_it_were_handed_in()
    {
        var reading = Read(SafeTx, Safe, SafePays(0));
        Assert.Equal($"pays 5 USDC ({Usdc}) of {Safe} to {Bob}", Assert.Single(reading.Effects).Text);
        Assert.Equal([$"eip155:1/{Safe}/nonce/3"], reading.Spends);
        Assert.Equal(EffectKind.Delegation, Assert.Single(Read(SafeTx, Safe, SafePays(1)).Effects).Kind);
        var unknown = Assert.Single(Read(SafeTx, Safe, SafePays(2)).Effects);
        Assert.Equal(EffectKind.Call, unknown.Kind);
        Assert.StartsWith("0xbb8310d4", unknown.Function, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_chain_the_signature_is_good_on_all_of_them()
    {
        var reading = Read(SafeTx, Safe, SafePays(0), chain: null);
        Assert.Equal("eip155:*", reading.Effects[0].Chain);
        Assert.Empty(reading.Spends);
        Assert.StartsWith("bound to no chain", reading.Warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void What_nobody_knows_is_said_to_be_unknown()
    {
        var reading = Read("Order(address maker,uint256 amount)", Unknown, $$"""{"maker":"{{Alice}}","amount":5}""");
        var effect = Assert.Single(reading.Effects);
        Assert.Equal((EffectKind.Call, Unknown, 64), (effect.Kind, effect.Contract, effect.Arguments.Length));
        Assert.Contains("nobody can say", effect.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_signed_safe_transaction_carries_its_effects()
    {
        var frame = Assert.Single(Assert.Single(Read(SafeTx, Safe, SafePays(0)).Effects).Via);
        Assert.Equal((Safe, 320), (frame.Contract, frame.Arguments.Length));
        Assert.StartsWith("0xbb8310d4", frame.Function, StringComparison.Ordinal);
    }

    [Fact]
    public void Chain_zero_counts_as_every_chain() =>
        Assert.Equal("eip155:*", Read(Erc2612, Usdc, Known[0].Message, chain: 0).Effects[0].Chain);

    [Fact]
    public void An_authorised_payment_says_when_it_can_be_used() =>
        Assert.EndsWith(
            "after 1970-01-01T00:00:00Z and before 1970-01-01T00:00:09Z",
            Read(Known[6].Type, Usdc, Pay).Effects[0].Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Permit(address spender,uint256 amount)", "5", "take tokens")]
    [InlineData("Consent(address spender,uint256 amount)", "0xffffffffffffffffffffffffffffffffff", "take an UNLIMITED amount of tokens")]
    public void An_unknown_type_that_resembles_a_permit_is_a_call_with_a_warning(string type, string amount, string takes)
    {
        var reading = Read(type, Usdc, $$"""{"spender":"{{Bob}}","amount":"{{amount}}"}""");
        Assert.Equal(EffectKind.Call, Assert.Single(reading.Effects).Kind);
        Assert.EndsWith($"it may let {Bob} {takes}", Assert.Single(reading.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_permit2_message_for_another_contract_is_a_call_that_shows_its_looks()
    {
        var reading = Read(Known[2].Type, Unknown, Known[2].Message);
        Assert.Equal(EffectKind.Call, Assert.Single(reading.Effects).Kind);
        Assert.Contains($"It looks like this: lets {Bob} take up to 5 USDC", reading.Effects[0].Text, StringComparison.Ordinal);
        Assert.Empty(reading.Spends);
    }

    private static string SafePays(int operation) =>
        $$"""{"to":"{{Usdc}}","value":0,"data":"{{Hex.Encode(Payment(5_000_000))}}","operation":{{operation}},"safeTxGas":0,"baseGas":0,"gasPrice":0,"gasToken":"{{Nobody}}","refundReceiver":"{{Nobody}}","nonce":3}""";

    // A type's text says all that the JSON needs.
    private static SigningReading Read(string type, string contract, string message, int? chain = 1)
    {
        var types = new JsonObject();
        foreach (var part in type.Split(')', StringSplitOptions.RemoveEmptyEntries))
        {
            var members = part[(part.IndexOf('(', StringComparison.Ordinal) + 1)..].Split(',');
            types[part[..part.IndexOf('(', StringComparison.Ordinal)]] = new JsonArray([
                .. members.Select(member => (JsonNode)new JsonObject { ["type"] = member.Split(' ')[0], ["name"] = member.Split(' ')[1] }),
            ]);
        }

        var json = new JsonObject
        {
            ["types"] = types,
            ["primaryType"] = type[..type.IndexOf('(', StringComparison.Ordinal)],
            ["message"] = JsonNode.Parse(message),
            ["domain"] = new JsonObject { ["chainId"] = chain, ["verifyingContract"] = contract },
        };
        if (chain is null)
            json["domain"]!.AsObject().Remove("chainId");
        return TypedDataReading.Of(TypedData.Parse(Encoding.UTF8.GetBytes(json.ToJsonString())).Value, Account, TokenBook.BuiltIn);
    }
}
