using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Arguments that run are read to the bottom or count as a call, and each effect names the calls around it.</summary>
public sealed class CarriedCallTests
{
    private const string MultiSend = "0x38869bf66a61cF6bDB996A6aE40D5853Fd43B526";

    [Fact]
    public void An_effect_names_its_carriers_from_the_outermost_in()
    {
        var multicall = CallData.Of("multicall(bytes[])", [new object[] { Payment(1) }]);
        var batch = CallData.Of("multiSend(bytes)", CallData.Batch((0, Usdc, 0, multicall), (0, Bob, 2, [])));
        var data = Executes(MultiSend, batch, operation: 1);
        var effects = Read(Safe, data).Effects;

        Assert.Equal(
            [(Safe, "0x6a761202"), (MultiSend, "0x8d80ff0a"), (Usdc, "0xac9650d8")],
            effects[0].Via.Select(frame => (frame.Contract, frame.Function!))
        );
        Assert.Equal(data[4..], effects[0].Via[0].Arguments.ToArray());
        Assert.Equal([Safe, MultiSend], effects[1].Via.Select(frame => frame.Contract));
    }

    [Fact]
    public void Every_known_function_has_an_effect_that_names_the_safe_around_it()
    {
        var calls = Functions.Select(function => (function.Contract, Data: CallData.Of(function.Signature, function.Arguments)));
        foreach (var (contract, data) in calls.Append((Weth, CallData.Of("deposit()"))).Append((Bob, [])).Append((Unknown, [1])))
        {
            var effect = Assert.Single(Read(Alice, Executes(contract, data)).Effects);
            Assert.Equal(Alice, effect.Via.FirstOrDefault()?.Contract);
        }
    }

    [Fact]
    public void A_batch_keeps_a_call_that_moves_nothing()
    {
        var batch = CallData.Of("multiSend(bytes)", CallData.Batch((0, Weth, 0, CallData.Of("deposit()")), (0, Bob, 2, [])));
        Assert.Equal([Weth, null], Read(Safe, Executes(CallOnly, batch, operation: 1)).Effects.Select(effect => effect.Contract));
    }

    [Fact]
    public void The_data_of_an_upgrade_is_a_call_even_where_it_looks_like_a_payment()
    {
        var effects = Read(Unknown, CallData.Of("upgradeToAndCall(address,bytes)", Alice, Payment(5))).Effects;
        Assert.Equal([EffectKind.Ownership, EffectKind.Call], effects.Select(effect => effect.Kind));
        var run = effects[1];
        Assert.Equal((Unknown, "0xa9059cbb", "0x4f1ef286"), (run.Contract, run.Function, Assert.Single(run.Via).Function));
        Assert.Contains($"It looks like this: pays 5 smallest units of the token {Unknown} to {Bob}", run.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Data_that_comes_with_numbered_tokens_is_a_call_of_their_recipient()
    {
        var (order, some) = ("sell for 1 wei"u8.ToArray(), new object[] { 5 });
        (string Hook, byte[] Data)[] transfers =
        [
            ("0x150b7a02", CallData.Of("safeTransferFrom(address,address,uint256,bytes)", Alice, Bob, 5, order)),
            ("0xf23a6e61", CallData.Of("safeTransferFrom(address,address,uint256,uint256,bytes)", Alice, Bob, 5, 2, order)),
            ("0xbc197c81", CallData.Of("safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)", Alice, Bob, some, some, order)),
        ];
        foreach (var (hook, data) in transfers)
        {
            var effects = Read(Unknown, data).Effects;
            Assert.Equal([EffectKind.Transfer, EffectKind.Call], effects.Select(effect => effect.Kind));
            Assert.Equal((Bob, hook, Unknown), (effects[1].Contract, effects[1].Function, Assert.Single(effects[1].Via).Contract));
            Assert.EndsWith("\"sell for 1 wei\"", effects[1].Text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("execTransactionFromModule")]
    [InlineData("execTransactionFromModuleReturnData")]
    public void A_modules_transaction_is_a_call_that_shows_what_it_carries(string name)
    {
        var effect = Assert.Single(Read(Safe, CallData.Of($"{name}(address,uint256,bytes,uint8)", Usdc, 0, Payment(1_000_000), 0)).Effects);
        Assert.Equal((EffectKind.Call, Safe), (effect.Kind, effect.Contract));
        Assert.EndsWith($"pays 1 USDC ({Usdc}) of {Safe} to {Bob}", effect.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_setup_of_a_safe_is_a_call_that_warns_of_its_delegatecall()
    {
        const string Setup = "setup(address[],uint256,address,bytes,address,address,uint256,address)";
        var reading = Read(Safe, CallData.Of(Setup, new object[] { Alice }, 1, Unknown, new byte[4], Nobody, Nobody, 7, Bob));
        Assert.Equal(EffectKind.Call, Assert.Single(reading.Effects).Kind);
        Assert.EndsWith($"pays 7 smallest units of ETH to {Bob}", reading.Effects[0].Text, StringComparison.Ordinal);
        Assert.Contains(reading.Warnings, warning => warning.Contains($"DELEGATECALL: the code of {Unknown}", StringComparison.Ordinal));
    }

    [Fact]
    public void The_coins_of_a_multicall_are_paid_once()
    {
        var effects = Read(Unknown, CallData.Of("multicall(bytes[])", [new object[] { Payment(1), Payment(2) }]), value: 9).Effects;
        Assert.Equal(9ul, Assert.Single(effects, effect => effect.Asset == Effect.Coin).Amount!.Value);
    }

    [Fact]
    public void A_batch_that_allows_only_delegatecalls_is_not_read_when_it_is_called()
    {
        var batch = CallData.Of("multiSend(bytes)", CallData.Batch((0, Usdc, 0, Payment(1))));
        Assert.Equal(EffectKind.Call, Assert.Single(Read(MultiSend, batch).Effects).Kind);
        Assert.Equal(CallOnly, Assert.Single(Read(CallOnly, batch).Effects).Source);
    }
}
