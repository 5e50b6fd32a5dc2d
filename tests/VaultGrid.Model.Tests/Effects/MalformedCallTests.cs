using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>
/// Calls that contracts may read in one way and people in another: they are never told as something that can be permitted by its effect.
/// </summary>
public sealed class MalformedCallTests
{
    [Fact]
    public void Any_change_of_a_calls_encoding_makes_it_unreadable()
    {
        foreach (var (_, signature, contract, arguments, _) in Functions.Where(function => function.Arguments.Length > 0))
        {
            var good = CallData.Of(signature, arguments);
            AssertUnread(contract, [.. good, 0], signature);
            AssertUnread(contract, [.. good, .. new byte[32]], signature);
            AssertUnread(contract, good[..^1], signature);
            AssertUnread(contract, good[..4], signature);
        }
    }

    [Fact]
    public void Dirt_above_an_address_is_not_overlooked()
    {
        foreach (var place in new[] { 0, 5, 11 })
        {
            var data = Payment(5);
            data[4 + place] = 1;
            AssertUnread(Usdc, data, "transfer");
        }
    }

    [Fact]
    public void Parts_that_share_bytes_or_leave_gaps_are_not_read()
    {
        // Two calls of a multicall: the second place names the first call again, or one behind a gap.
        var good = CallData.Of("multicall(bytes[])", [new object[] { Payment(5), Payment(6) }]);
        var second = 4 + (3 * 32);
        byte[] shared = [.. good[..second], .. good[(second - 32)..second], .. good[(second + 32)..]];
        AssertUnread(Usdc, shared, "shared");
        byte[] gap = [.. good[..4], .. CallData.Word(64), .. new byte[32], .. good[36..]];
        AssertUnread(Usdc, gap, "gap");
        byte[] endless = [.. good[..4], .. CallData.Word(32), .. CallData.Word(UInt256.MaxValue), .. good[68..]];
        AssertUnread(Usdc, endless, "endless");
    }

    [Fact]
    public void Functions_of_permit2_and_safe_batches_mean_nothing_elsewhere()
    {
        foreach (
            var (_, signature, contract, arguments, _) in Functions.Where(function => function.Contract is Permit2 or CallOnly or Weth)
        )
            AssertUnread(Unknown, CallData.Of(signature, arguments), signature, $"{contract} alone");
    }

    [Fact]
    public void Calls_inside_of_calls_are_read_to_a_depth_and_a_number()
    {
        var nested = Payment(5);
        for (var depth = 0; depth < 40; depth++)
            nested = CallData.Of("multicall(bytes[])", [new object[] { nested }]);
        Assert.Contains("inside of more than", Assert.Single(Read(Usdc, nested).Effects).Text, StringComparison.Ordinal);

        var many = Read(Usdc, CallData.Of("multicall(bytes[])", [Enumerable.Repeat((object)Payment(5), 1000).ToArray()])).Effects;
        Assert.Equal(200, many.Length);
        Assert.Equal(EffectKind.Call, many[^1].Kind);
        Assert.Equal(EffectKind.Call, Assert.Single(Read(Usdc, CallData.Of("multicall(bytes[])", [Array.Empty<object>()])).Effects).Kind);
    }

    [Fact]
    public void Random_bytes_behind_every_selector_are_told_in_a_moment()
    {
        var random = Seeded.New(out var seed);
        var started = ThreadTime.Used;
        foreach (var (_, signature, contract, arguments, _) in Functions)
        {
            var good = CallData.Of(signature, arguments);
            for (var round = 0; round < 200; round++)
            {
                var data = round % 4 == 0 ? [.. good[..4], .. Bytes(random, random.Next(600))] : (byte[])good.Clone();
                for (var changes = random.Next(4); changes > 0; changes--)
                    data[random.Next(4, data.Length)] = (byte)random.Next(round % 2 == 0 ? 256 : 3);
                var reading = Read(contract, data);
                Assert.True(reading.Effects.Length is > 0 and <= 200, $"{seed}: {Hex.Encode(data)}");
                Assert.All(reading.Effects, effect => Assert.DoesNotContain(effect.Text, c => c is < ' ' or > '~'));
            }
        }

        Assert.True(ThreadTime.Used - started < TimeSpan.FromSeconds(30), seed);
    }

    private static byte[] Bytes(Random random, int length)
    {
        var bytes = new byte[length + 1];
        random.NextBytes(bytes);
        return bytes;
    }

    // A Safe's transaction whose code can't be read is a delegation: worse than a call, and no less plain.
    private static void AssertUnread(string contract, byte[] data, params string[] what)
    {
        var effect = Assert.Single(Read(contract, data).Effects);
        Assert.True(
            effect.Kind == EffectKind.Call
                && effect.Text.Contains("nobody can say", StringComparison.Ordinal)
                    | effect.Text.Contains("isn't known to do there", StringComparison.Ordinal),
            $"{string.Join(", ", what)}: {effect.Text}"
        );
        Assert.Equal((null, UInt256.Zero), (effect.Asset, effect.Amount!.Value));
    }
}
