using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Rules see a call where the effect isn't certain. Approvers still see all that can be read.</summary>
public sealed class UnreadCallTests
{
    private static readonly byte[] Unlimited = CallData.Of("approve(address,uint256)", Bob, UInt256.MaxValue);

    [Theory]
    [InlineData("tagged")]
    [InlineData("dirty")]
    [InlineData("cut")]
    [InlineData("in a safe")]
    [InlineData("in a tagged multicall")]
    [InlineData("behind a gap")]
    [InlineData("in an unknown function")]
    [InlineData("behind many payments")]
    [InlineData("too deep")]
    public void An_allowance_that_cannot_be_read_exactly_is_a_call_with_a_warning(string how)
    {
        var multicall = Multicall(Unlimited);
        byte[] data = how switch
        {
            "tagged" => [.. Unlimited, 0xC0, 0xFF],
            "dirty" => [.. Unlimited[..4], 1, .. Unlimited[5..]],
            "cut" => Unlimited[..^1],
            "in a safe" => Executes(Usdc, [.. Unlimited, 0]),
            "in a tagged multicall" => [.. multicall, 0],
            "behind a gap" => [.. multicall[..4], .. CallData.Word(64), .. new byte[32], .. multicall[36..]],
            "in an unknown function" => CallData.Of("execute(address,uint256,bytes)", Usdc, 0, Unlimited),
            "behind many payments" => [.. Multicall([.. Enumerable.Repeat(Payment(1), 30), Unlimited]), 0],
            "too deep" => Enumerable.Range(0, 12).Aggregate(Unlimited, (inner, _) => Multicall(inner)),
            _ => throw new ArgumentOutOfRangeException(nameof(how)),
        };

        var reading = Read(Usdc, data);
        var effect = Assert.Single(reading.Effects);
        Assert.Equal((EffectKind.Call, null, null), (effect.Kind, effect.Asset, effect.Beneficiary));
        Assert.Contains(reading.Warnings, warning => Says(warning, "looks like", "UNLIMITED", Bob));
    }

    [Fact]
    public void A_limited_allowance_with_a_tag_shows_the_tag_and_the_amount()
    {
        var reading = Read(Usdc, [.. CallData.Of("approve(address,uint256)", Bob, 5_000_000), 0xC0, 0xFF]);
        Assert.True(Says(reading.Effects[0].Text, "2 more bytes behind the arguments (0xc0ff)", $"lets {Bob} take up to 5 USDC"));
        Assert.True(Says(Assert.Single(reading.Warnings), "it is an allowance", "5 USDC"));
    }

    [Fact]
    public void Every_known_function_with_a_tag_shows_what_it_does_without()
    {
        foreach (var (_, signature, contract, arguments, _) in Functions)
        {
            var data = CallData.Of(signature, arguments);
            Assert.EndsWith(Read(contract, data).Effects[0].Text, Read(contract, [.. data, 7]).Effects[0].Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void An_unknown_function_shows_its_words()
    {
        var effect = Assert.Single(Read(Unknown, [.. CallData.Of("stake(address,uint256,bytes32)", Bob, 5, SomeHash), 9]).Effects);
        Assert.EndsWith($"word by word: {Bob}, 5, {SomeHash}, 0x09", effect.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_note_that_comes_with_a_payment_shows_its_words() =>
        Assert.EndsWith("\"invoice\\u{9}18\"", Read(Bob, "invoice\t18"u8.ToArray(), value: 1).Effects[1].Text, StringComparison.Ordinal);

    [Fact]
    public void Parts_that_overlap_on_every_level_give_a_short_text()
    {
        // All places of a level name one call, so that a reader without limits would meet 100^8 payments.
        const int Count = 100;
        var data = Payment(1);
        for (var level = 0; level < 8; level++)
        {
            var places = Enumerable.Repeat(CallData.Word(Count * 32), Count).SelectMany(word => word);
            data = [.. Multicall()[..36], .. CallData.Word(Count), .. places, .. CallData.Word((ulong)data.Length), .. data];
        }

        var text = Assert.Single(Read(Usdc, data).Effects).Text;
        Assert.True(Says(text, "pays 0.000001 USDC", "more than can be shown"), text);
        Assert.InRange(text.Length, 1, 7000);
    }

    private static byte[] Multicall(params byte[][] calls) => CallData.Of("multicall(bytes[])", [calls.Cast<object>().ToArray()]);

    private static bool Says(string text, params string[] parts) => parts.All(part => text.Contains(part, StringComparison.Ordinal));
}
