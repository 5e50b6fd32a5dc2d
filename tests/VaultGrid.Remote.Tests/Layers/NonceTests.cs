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
    public void Renewed_keys_verify_under_the_pinned_root_until_all_are_spent()
    {
        using var seed = Filled(1);
        var signer = RenewingLamportSigner.From(LamportSigner.Create(seed, 1), seed);
        var (key, numbers, all) = (signer.PublicKey, new List<uint>(), new List<byte>());
        for (; signer.Left > 0; signer = Wired.Parse<RenewingLamportSigner>(signer.ToBytes()).Value)
        {
            var (number, digest) = (signer.Next, Hash256.Sha256([(byte)signer.Next]));
            var signature = signer.Sign(seed, digest);
            numbers.Add(number);
            all.AddRange(signature);

            Assert.True(key.Verifies(number, digest, signature));
            Assert.False(key.Verifies(number + key.Capacity, digest, signature));
            Assert.False(key.Verifies(number, default, signature));
            Assert.False(key.Verifies(number, digest, Flipped(signature, ^1000)));
        }

        Assert.Equal([0u, 1, 2, 3, 8, 9, 10, 11, 12, 13, 14, 15], numbers);
        var frozen = Hash256.Sha256([.. all]).ToString();
        Assert.True(frozen == "0x940087ec13eb8e17aa6933a82a7f6a752b675aea39544519e07db0d3f0f1e5f2", $"the format has changed: {frozen}");
        Assert.Throws<InvalidOperationException>(() => signer.Sign(seed, default));
    }

    // Trees of height 3 have 512 numbers, 64 under each top key, and renew with top keys 6 and 7.
    [Theory]
    [InlineData(0, 383, 383)]
    [InlineData(0, 384, 512)]
    [InlineData(100, 284 + 511, 1023)]
    [InlineData(100, 284 + 600, 1112)]
    [InlineData(384, 0, 512)]
    [InlineData(385, 0, 1024)]
    [InlineData(449, 2, 451)]
    public void A_used_signer_renews_with_no_top_key_that_has_signed(uint used, uint skipped, uint next)
    {
        using var seed = Filled(1);
        var first = LamportSigner.Create(seed, 3);
        first.Skip(seed, used);
        var signer = RenewingLamportSigner.From(first, seed);
        Assert.Equal(skipped, signer.CountTo(next));

        signer.Skip(seed, skipped);

        Assert.True(signer.PublicKey.Verifies(next, default, signer.Sign(seed, default)));
        Assert.True(signer.PublicKey.Verifies(signer.Next, default, signer.Sign(seed, default)));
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
