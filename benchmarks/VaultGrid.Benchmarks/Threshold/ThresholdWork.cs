using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Benchmarks;

/// <summary>
/// The exponentiations of one signature of t clusters with a 3072-bit modulus, by the rounds of ThresholdEcdsa/SPEC.md. They are
/// VaultGrid's own: GMP's general ones take twice as long modulo a prime's square, so they are no limit.
/// </summary>
internal static class ThresholdWork
{
    private static readonly RandomNumberGenerator Random = RandomNumberGenerator.Create();
    private static readonly PaillierPrivateKey Key = PaillierPrivateKey.Generate(Random);

    /// <summary>c_1 … c_{t−1} each draw noise for A and B, c_2 … c_{t−1} multiply both, and c_t decrypts both.</summary>
    public static Action Of(int threshold) => Work(threshold, noises: 2 * (threshold - 1), products: 2 * (threshold - 2));

    /// <summary>What an idle caller waits for at least: noise was drawn ahead, and A and B are multiplied side by side.</summary>
    public static Action Waited(int threshold) => Work(threshold, noises: 0, products: threshold - 2);

    private static Action Work(int threshold, int noises, int products)
    {
        var (factor, bound) = (PrimeGroup.Secp256k1.RandomSecret(), PlaintextBound.Of(threshold - 1));
        var ciphertext = Key.Encrypt(factor, Key.DrawNoise(Random));
        return () =>
        {
            for (var i = 0; i < noises; i++)
                Key.DrawNoise(Random).Dispose();
            for (var i = 0; i < products; i++)
            {
                using var drawn = new PaillierNoise(Limbs.FromValue(1, Key.CiphertextLength / sizeof(ulong)));
                _ = Key.Multiply(ciphertext, factor, drawn);
            }

            var (a, b) = Key.DecryptScalars(ciphertext, ciphertext, bound);
            a.Value.Dispose();
            b.Value.Dispose();
        };
    }
}
