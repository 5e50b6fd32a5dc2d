using System.Numerics;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Dkls;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>The multiplication alone, modulo the orders of secp256k1 and P-256, against managed big integers.</summary>
public sealed class MultiplicationTests
{
    private const string Secp256k1 = "fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141";
    private const string P256 = "ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551";

    [Theory]
    [InlineData(Secp256k1)]
    [InlineData(P256)]
    public void Shares_add_up_to_the_product(string order)
    {
        var (field, q) = (new LimbField(Convert.FromHexString(order)), Number(Convert.FromHexString(order)));
        using var alice = Holders.CopyOfLink(1, 2);
        using var bob = Holders.CopyOfLink(2, 1);
        using var choices = SecretBytes.Random(Extension.ColumnLength);
        using var alpha = SecretBytes.Random(96);
        alpha.Span[0] = alpha.Span[32] = alpha.Span[64] = 0xFE;
        var (k1, extension, answer) = (Tagged.Hash("test", []), new byte[Extension.Length], new byte[Multiplication.AnswerLength]);

        var k3 = Extension.Write(bob, k1, choices, extension).PadKey(default);
        using var w = Extension.AlicesRows(alice, k1, extension);
        using var t = Multiplication.Answer(field, k3, w, alice.Delta, alpha, answer);
        Assert.True(Multiplication.IsAnswer(field, answer));
        using var v = Extension.BobsRows(bob, k1);
        var (shares, proof) = Multiplication.Receive(field, k3, v, choices, answer);

        Assert.Equal(Multiplication.Proof(answer), proof.Span);
        Assert.NotEqual(BigInteger.Zero, At(shares, 0));
        Assert.Equal(At(alpha, 0) * At(shares, 0) % q, (At(t, 0) + At(shares, 1)) % q);
        Assert.Equal(At(alpha, 1) * At(shares, 0) % q, (At(t, 1) + At(shares, 2)) % q);
    }

    [Theory]
    [InlineData(Secp256k1)]
    [InlineData(P256)]
    public void Sums_that_are_reduced_late_hold_the_greatest_operands(string order)
    {
        var (field, q) = (new LimbField(Convert.FromHexString(order)), Number(Convert.FromHexString(order)));
        BigInteger[] edges = [0, 1, ulong.MaxValue, q - 1, (BigInteger.One << 256) - 1];
        foreach (var a in edges)
        foreach (var b in edges)
        {
            LimbScalar[] Many(BigInteger number) => [.. Enumerable.Repeat(Scalar(number), Extension.Rows)];
            Assert.Equal(Scalar(Extension.Rows * a * b % q), field.SumOfProducts(Many(a), Many(b)));
            Assert.Equal(
                Scalar(((a * b) + (a * (q - 1))) % q),
                field.Combine([Scalar(a), Scalar(a)], field.Tabulate(Scalar(b % q), Scalar(q - 1)))
            );
        }

        static LimbScalar Scalar(BigInteger number) =>
            LimbScalar.FromLittleEndian([.. number.ToByteArray(isUnsigned: true), .. new byte[32]]);
    }

    [Theory]
    [InlineData(Secp256k1, 32)]
    [InlineData(P256, 48)]
    public void Pads_are_reduced_from_enough_bytes_to_be_uniform(string order, int length)
    {
        var key = Tagged.Hash("test", []);
        using var pads = new Pads(new LimbField(Convert.FromHexString(order)));
        var scalars = pads.Of(key, 0, []);
        var output = Shake128.HashData((byte[])[.. key.AsSpan(), 0, 1], Pads.Width * length);
        var encoded = new byte[32];
        for (var e = 0; e < Pads.Width; e++)
        {
            scalars[Pads.Width + e].WriteBigEndian(encoded);
            Assert.Equal(Number(output.AsSpan(e * length, length)) % Number(Convert.FromHexString(order)), Number(encoded));
        }
    }

    private static BigInteger At(SecretBytes scalars, int index) => Number(scalars.Span.Slice(32 * index, 32));

    private static BigInteger Number(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);
}
