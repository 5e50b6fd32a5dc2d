using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Crypto.Tests;

public sealed class RsaPkcs1DecryptionTests
{
    private const int Length = 256;

    private static readonly (byte[] Pkcs8, RSAParameters Public) Key = Draw();

    [Theory, InlineData(0), InlineData(1), InlineData(32), InlineData(Length - 11)]
    public void A_right_padding_gives_its_message(int length)
    {
        using var rsa = RSA.Create(Key.Public);
        byte[] message = [.. Enumerable.Range(0, length).Select(number => (byte)(number % 3))];

        Assert.Equal(message, Decrypt(rsa.Encrypt(message, RSAEncryptionPadding.Pkcs1)));
    }

    [Theory, InlineData(1, 2, 200), InlineData(0, 1, 200), InlineData(0, 2, 9), InlineData(0, 2, 2), InlineData(0, 2, 0)]
    public void A_wrong_padding_gives_the_same_other_bytes_each_time_and_no_refusal(byte first, byte second, int separator)
    {
        var padded = Enumerable.Repeat((byte)0x55, Length).ToArray();
        (padded[separator], padded[0], padded[1]) = (0, first, second);
        var number = BigInteger.ModPow(Number(padded), Number(Key.Public.Exponent!), Number(Key.Public.Modulus!));
        var ciphertext = new byte[Length];
        Assert.True(
            number.TryWriteBytes(ciphertext.AsSpan(Length - number.GetByteCount(true)), out _, isUnsigned: true, isBigEndian: true)
        );

        var substitute = Decrypt(ciphertext);

        Assert.Equal(substitute, Decrypt(ciphertext));
        Assert.InRange(substitute.Length, 0, Length - 11);
        Assert.Equal(-1, substitute.AsSpan().IndexOf(padded.AsSpan(^8)));
    }

    [Fact]
    public void Only_what_the_public_key_shows_is_refused()
    {
        using var pkcs8 = SecretBytes.Take([.. Key.Pkcs8]);
        foreach (
            var wrong in (byte[][])
                [
                    [],
                    new byte[Length + 1],
                    Key.Public.Modulus!,
                ]
        )
            Assert.Equal(RefusalCode.InputMalformed, RsaPkcs1Decryption.Decrypt(pkcs8, wrong).Refusal?.Code);
    }

    private static (byte[], RSAParameters) Draw()
    {
        using var rsa = RSA.Create(Length * 8);
        return (rsa.ExportPkcs8PrivateKey(), rsa.ExportParameters(includePrivateParameters: false));
    }

    private static BigInteger Number(byte[] bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    private static byte[] Decrypt(byte[] ciphertext)
    {
        using var pkcs8 = SecretBytes.Take([.. Key.Pkcs8]);
        using var opened = RsaPkcs1Decryption.Decrypt(pkcs8, ciphertext).Value;
        var bytes = new byte[opened.Length];
        opened.CopyTo(bytes);
        return bytes;
    }
}
