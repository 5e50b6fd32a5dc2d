namespace VaultGrid.Crypto.Tests;

/// <summary>The signer's own verification of a batch, against the library's.</summary>
public sealed class OwnSignaturesTests
{
    // The last is not below the group's order.
    private static readonly Hash256[] Digests =
    [
        default,
        .. Enumerable.Range(0, 30).Select(i => Hash256.Sha256([(byte)i])),
        new([.. Enumerable.Repeat((byte)0xff, Hash256.Length)]),
    ];

    [Fact]
    public void Each_signature_of_a_batch_recovers_the_key_and_has_a_nonce_of_its_own()
    {
        using var key = PrivateKey.Generate();
        var (first, second) = (key.SignAll(Digests), key.SignAll(Digests));

        Assert.All(Digests.Zip(first), signed => Assert.Equal(key.PublicKey, signed.Second.Recover(signed.First.AsSpan()).Value));
        Assert.Distinct(first.Concat(second).Select(signature => Hex.Encode(signature.R)));
    }

    [Fact]
    public void One_wrong_bit_or_recovery_id_fails_the_batch()
    {
        using var key = PrivateKey.Generate();
        var signed = key.SignAll(Digests);
        for (var at = 0; at < signed.Count; at++)
        {
            var (compact, id) = (signed[at].Compact.ToArray(), signed[at].RecoveryId);
            Assert.False(AreValid(at, EcdsaSignature.FromCompact(compact, id ^ 1).Value));
            compact[(2 * at) + 1] ^= 1;
            Assert.False(AreValid(at, EcdsaSignature.FromCompact(compact, id).Value));
        }

        bool AreValid(int at, EcdsaSignature wrong) =>
            OwnSignatures.AreValid(key.Scalar, Digests, [.. signed.Select((signature, i) => i == at ? wrong : signature)]);
    }

    [Fact]
    public void Scalar_that_a_fault_has_changed_signs_no_batch()
    {
        using var key = PrivateKey.Generate();
        _ = key.PublicKey;
        key.Scalar.Span[^1] ^= 1;

        Assert.Throws<NativeCallException>(() => key.SignAll(Digests));
    }
}
