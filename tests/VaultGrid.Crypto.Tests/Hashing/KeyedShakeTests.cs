using System.Security.Cryptography;

namespace VaultGrid.Crypto.Tests.Hashing;

public sealed class KeyedShakeTests
{
    private static readonly Hash256 Key = Tagged.Hash("test", []);

    [Theory]
    [InlineData(0, 1, 0, 1)]
    [InlineData(254, 3, 16, 96)]
    [InlineData(7, 4, 32, 112)]
    [InlineData(0, 9, 5, 33)]
    [InlineData(65_530, 6, 133, 168)] // the suffix and the last bit of the padding share a byte
    public void Both_paths_give_the_SHAKE128_of_OpenSSL(int first, int count, int dataLength, int outputLength)
    {
        var data = Shake128.HashData("data"u8, count * dataLength);
        var expected = Enumerable.Range(0, count).SelectMany(Expected).ToArray();
        foreach (var onVectors in new[] { false, true })
        {
            var output = new byte[count * outputLength];
            KeyedShake.Expand(Key, first, count, data, output, onVectors);
            Assert.Equal(expected, output);
        }

        byte[] Expected(int i)
        {
            byte[] input = [.. Key.AsSpan(), (byte)((first + i) >> 8), (byte)(first + i), .. data.AsSpan(i * dataLength, dataLength)];
            return Shake128.HashData(input, outputLength);
        }
    }

    [Theory]
    [InlineData(0, 1, 134, 32)]
    [InlineData(0, 1, 0, 169)]
    [InlineData(0, 2, 3, 32)]
    [InlineData(0, 2, 2, 33)]
    [InlineData(65_535, 2, 0, 2)]
    [InlineData(0, 0, 0, 0)]
    public void Arguments_beyond_one_permutation_or_two_bytes_of_n_throw(int first, int count, int data, int output) =>
        Assert.ThrowsAny<ArgumentException>(() => KeyedShake.Expand(Key, first, count, new byte[data], new byte[output]));
}
