using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Words and effects agree with each function's standard, also for zero, the zero address and the largest numbers.</summary>
public sealed class FunctionWordsTests
{
    [Fact]
    public void A_revocation_benefits_nobody_and_names_who_loses()
    {
        (string Contract, byte[] Data)[] revocations =
        [
            (Usdc, CallData.Of("approve(address,uint256)", Bob, 0)),
            (Usdc, CallData.Of("decreaseAllowance(address,uint256)", Bob, 5)),
            (Unknown, CallData.Of("setApprovalForAll(address,bool)", Bob, false)),
            (Usdc, CallData.Of("permit(address,address,uint256,uint256,bytes)", Alice, Bob, 0, 9, new byte[65])),
            (Permit2, CallData.Of("approve(address,address,uint160,uint48)", Usdc, Bob, 0, 0)),
            (Permit2, CallData.Of("lockdown((address,address)[])", [new object[] { new CallData.Struct(Usdc, Bob) }])),
        ];
        foreach (var (contract, data) in revocations)
        {
            var effect = Assert.Single(Read(contract, data).Effects);
            Assert.Equal((EffectKind.Revocation, null, Bob), (effect.Kind, effect.Beneficiary, effect.RevokedFrom));
        }
    }

    [Fact]
    public void A_named_token_without_decimals_may_be_an_nft()
    {
        var book = TokenBook.BuiltIn.With(Token.Parse($"eip155:1/{Unknown} PUNK 0").Value);
        Effect Of(byte[] data) => Assert.Single(EthereumReading.Of(Transaction(Unknown, data), Account, book).Effects);
        var approved = Of(CallData.Of("approve(address,uint256)", Bob, 0));
        Assert.Equal((EffectKind.Allowance, Bob), (approved.Kind, approved.Beneficiary));
        Assert.Equal(1ul, Of(CallData.Of("transferFrom(address,address,uint256)", Alice, Bob, 0)).Amount!.Value);
    }

    [Fact]
    public void An_nft_function_of_an_erc20_token_is_not_counted_as_one_unit()
    {
        var data = CallData.Of("safeTransferFrom(address,address,uint256)", Alice, Bob, 900_000_000);
        Assert.Equal(EffectKind.Call, Assert.Single(Read(Usdc, data).Effects).Kind);
    }

    [Fact]
    public void A_payment_says_its_own_number()
    {
        var nothing = Assert.Single(Read(Unknown, Payment(0)).Effects);
        Assert.Equal(($"pays 0 smallest units of the token {Unknown} to {Bob}", UInt256.Zero), (nothing.Text, nothing.Amount!.Value));

        var large = UInt256.FromBigEndian(SomeHash.AsSpan());
        Says($"pays {large} smallest units", Unknown, "transferFrom(address,address,uint256)", Alice, Bob, large);
        Says("which some tokens take for ALL USDC", Usdc, "transfer(address,uint256)", Bob, UInt256.MaxValue);
    }

    [Fact]
    public void A_decrease_says_that_the_rest_of_the_allowance_stays() =>
        Says($"by 5 USDC ({Usdc}); it may still take the rest", Usdc, "decreaseAllowance(address,uint256)", Bob, 5_000_000);

    [Fact]
    public void The_zero_address_empties_an_office()
    {
        Says("removes the guard", Safe, "setGuard(address)", Nobody);
        Says("removes the module guard", Safe, "setModuleGuard(address)", Nobody);
        Says("removes the fallback handler", Safe, "setFallbackHandler(address)", Nobody);
        Says("without an owner", Unknown, "transferOwnership(address)", Nobody);
    }

    [Fact]
    public void Coins_are_wrapped_only_by_a_deposit()
    {
        var effects = Read(Weth, CallData.Of("depositTo(address)", Bob), value: 5).Effects;
        Assert.StartsWith("pays", effects[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_safe_unwraps_its_own_tokens()
    {
        var effect = Assert.Single(Read(Safe, Executes(Weth, CallData.Of("withdraw(uint256)", 5))).Effects);
        Assert.EndsWith($"of {Safe}", effect.Text, StringComparison.Ordinal);
    }

    private static void Says(string words, string contract, string signature, params object[] arguments) =>
        Assert.Contains(words, Assert.Single(Read(contract, CallData.Of(signature, arguments)).Effects).Text, StringComparison.Ordinal);
}
