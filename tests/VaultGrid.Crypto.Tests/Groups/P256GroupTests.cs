using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Crypto.Tests.Groups;

public sealed class P256GroupTests
{
    private const string GeneratorX = "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";

    private static readonly PrimeGroup Group = PrimeGroup.P256;

    // SP 800-186, 3.2.1.3; RFC 6979, A.2.5; RFC 5903, 8.1.
    [Theory]
    [InlineData(
        "0000000000000000000000000000000000000000000000000000000000000001",
        GeneratorX,
        "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5"
    )]
    [InlineData(
        "c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721",
        "60fed4ba255a9d31c961eb74c6356d68c049b8923b61fa6ce669622e60f29fb6",
        "7903fe1008b8bc99a41ae9e95628bc64f2f1b20c2d7e9f5177a3c294d4462299"
    )]
    [InlineData(
        "c88f01f510d9ac3f70a292daa2316de544e9aab8afe84049c62a9c57862d1433",
        "dad0b65394221cf9b051e1feca5787d098dfe637fc90b9ef945d0c3772581180",
        "5271a0461cdb8252d61f1c456fa3e59ab1f45b33accf5f58389e0577b8990bb3"
    )]
    public void Multiple_of_the_generator_is_the_published_point(string scalar, string x, string y)
    {
        using var secret = Secret(scalar);
        var element = secret.TimesGenerator();
        Assert.Equal($"0x04{x}{y}", P256PublicKey.Of(element).ToString());
        Assert.Equal($"0x0{2 + (Convert.FromHexString(y)[^1] & 1)}{x}", element.ToString());
        Assert.Equal($"0x04{x}{y}", P256PublicKey.Of(Group.Decode(element.Bytes).Value).ToString());
    }

    // RFC 5903, 8.1.
    [Fact]
    public void Multiple_of_a_point_is_the_published_point()
    {
        using var secret = Secret("c6ef9c5d78ae012a011164acb397ce2088685d8f06bf9be0b283ab46476bee53");
        var peer = Group.Decode(Convert.FromHexString("03dad0b65394221cf9b051e1feca5787d098dfe637fc90b9ef945d0c3772581180")).Value;
        Assert.Equal(
            "0x04d6840f6b42f6edafd13116e0e12565202fef8e9ece7dce03812464d04b9442de"
                + "522bde0af0d8585b8def9c183b5ae38f50235206a8674ecb5d98edb20eb153a2",
            P256PublicKey.Of(peer.Multiply(secret)).ToString()
        );
    }

    [Theory]
    [InlineData(1), InlineData(8), InlineData(31)]
    public void Scalar_with_leading_zeros_gives_the_key_that_the_platform_gives(int zeros)
    {
        byte[] scalar = [.. new byte[zeros], .. Enumerable.Repeat((byte)0xa5, 32 - zeros)];
        using var platform = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
        using var secret = Secret(Convert.ToHexString(scalar));
        Assert.Equal(platform.ExportSubjectPublicKeyInfo(), P256PublicKey.Of(secret.TimesGenerator()).ToSubjectPublicKeyInfo());
    }

    [Theory]
    [InlineData("02", "0000000000000000000000000000000000000000000000000000000000000001")] // no such x
    [InlineData("02", "ffffffff00000001000000000000000000000000ffffffffffffffffffffffff")] // x = p, and 0 is an x of the curve
    [InlineData("00", GeneratorX), InlineData("04", GeneratorX), InlineData("07", GeneratorX)]
    public void Encoding_that_is_no_compressed_point_is_refused(string prefix, string x) =>
        Assert.Equal(RefusalCode.InputMalformed, Group.Decode(Convert.FromHexString(prefix + x)).Refusal?.Code);

    [Fact]
    public void Sum_goes_on_through_the_identity_and_equal_points()
    {
        var one = Group.Generator;
        Assert.Equal(one.MultiplyVarTime(Group.Scalar(2)), GroupElement.Sum(one, -one, one, one));
    }

    private static SecretScalar Secret(string hex) => Group.DecodeSecret(SecretBytes.Take(Convert.FromHexString(hex))).Value;
}
