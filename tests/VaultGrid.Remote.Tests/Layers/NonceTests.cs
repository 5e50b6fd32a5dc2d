using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class NonceTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    [Fact]
    public void Every_Lamport_key_signs_once_across_trees_and_restarts()
    {
        using var seed = Filled(1);
        var signer = LamportSigner.Create(seed, 2);
        var key = signer.PublicKey;
        for (var number = 0u; number < key.Capacity; number++, signer = Wired.Parse<LamportSigner>(signer.ToBytes()).Value)
        {
            var digest = Hash256.Sha256([(byte)number]);
            var signature = signer.Sign(seed, digest);

            Assert.True(key.Verifies(number, digest, signature));
            Assert.False(key.Verifies(number ^ 1, digest, signature));
            Assert.False(key.Verifies(number, new Hash256(Flipped(digest.ToArray(), (int)number % 32)), signature));
            Assert.False(key.Verifies(number, digest, Flipped(signature, (int)number * 783)));
        }

        Assert.Throws<InvalidOperationException>(() => signer.Sign(seed, default));
    }

    [Fact]
    public void A_batch_needs_both_signatures_and_is_one_platforms()
    {
        using var seed = Filled(1);
        var (node, lamport) = (Party(2), LamportSigner.Create(seed, 1));
        var card = new NodeCard("alps", node.Public, lamport.PublicKey, node.Public, false);
        var batch = NonceBatch.Sign(node, lamport, seed, Workbench.Platform, Now, new byte[64]);
        var byWhoBrokeTheCurve = NonceBatch.Sign(
            node,
            LamportSigner.Create(Filled(3), 1),
            Filled(3),
            Workbench.Platform,
            Now,
            new byte[64]
        );

        Assert.Null(batch.Verify(card, Workbench.Platform).Refusal);
        Refused(RefusalCode.CallInvalid, batch.Verify(card, default));
        Assert.All(
            [
                byWhoBrokeTheCurve,
                batch with
                {
                    Signature = new byte[64],
                },
                batch with
                {
                    Expires = Now.AddDays(1),
                },
                batch with
                {
                    Keys = Flipped(batch.Keys, 0),
                },
            ],
            forged => Refused(RefusalCode.CallInvalid, forged.Verify(card, Workbench.Platform))
        );
        Refused(RefusalCode.CallExpired, batch.KeyOf(default, Now));
        Refused(RefusalCode.CallInvalid, batch.KeyOf(new NonceId(0, 2), Now.AddHours(-1)));
    }

    [Fact]
    public void The_cache_deals_out_in_order_once_and_nothing_that_is_about_to_expire()
    {
        var cache = new NonceCache();
        foreach (var (number, hours) in ((uint, int)[])[(1, 3), (2, 24), (2, 24), (1, 24)])
            cache.Add(new NonceBatch(number, default, Now.AddHours(hours), new byte[64], [], []));

        Assert.Equal(4, cache.Count(Now));
        Assert.Equal(new NonceId(1, 0), cache.Take(Now));
        Assert.False(cache.IsLow(Now));
        Assert.Equal(
            [new NonceId(2, 0), new NonceId(2, 1), null],
            Enumerable.Range(0, 3).Select(_ => cache.Take(Now.AddHours(2))).ToList()
        );
        Assert.True(cache.IsLow(Now));
    }
}
