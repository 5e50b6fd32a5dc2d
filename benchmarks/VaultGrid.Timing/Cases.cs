using System.Runtime.InteropServices;
using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Timing;

/// <summary>One operation on a secret.</summary>
/// <param name="Name">What is timed.</param>
/// <param name="Samples">How often.</param>
/// <param name="Prepare">Makes the inputs of one run, with the fixed secret for true.</param>
internal sealed record Case(string Name, int Samples, Func<bool, TimedOperation> Prepare);

/// <summary>The arithmetic on secrets that is written here, and not taken from a library.</summary>
internal static class Cases
{
    private const int OfFields = 200_000;
    private const int OfCurves = 20_000;
    private const int OfProtocols = 1_500;

    // One operation of a field is shorter than reading the clock.
    private const int Limbs = 64;

    /// <summary>Takes variable time on purpose: a run that misses this leak is worth nothing.</summary>
    public static Case Control()
    {
        var point = RandomPoint(PrimeGroup.Bls12381G1);
        return new("control: BLS12-381 G1 times a public number, which must leak", OfProtocols, isFixed =>
        {
            using var secret = Secret(point.Group, isFixed);
            var number = secret.Reveal();
            return new TimedOperation(() => point.MultiplyVarTime(number));
        });
    }

    public static IEnumerable<Case> All() => [.. Ecdsa(PrimeGroup.Secp256k1), .. Ecdsa(PrimeGroup.P256), .. Bls(), .. Paillier()];

    private static IEnumerable<Case> Ecdsa(PrimeGroup group)
    {
        var field = group.Field.Limbs;
        return [.. Scalars(group.Name, group), OfLimbs($"{group.Name} sums and differences of pads", group, (pads, _) =>
            {
                for (var at = 1; at < pads.Length; at++)
                    pads[at - 1] = field.Subtract(field.Add(pads[at], pads[at]), pads[at - 1]);
            }), OfLimbs($"{group.Name} pads times the gadget", group, (pads, gadget) => pads[0] = field.SumOfProducts(gadget, pads)), new($"{group.Name} answer to an OT extension, by Δ", OfProtocols, isFixed => DklsTimings.Alice(field, isFixed)), new($"{group.Name} OT extension and check of its answer, by the choices", OfProtocols, isFixed => DklsTimings.Bob(field, isFixed))];
    }

    private static IEnumerable<Case> Scalars(string name, PrimeGroup group) =>
        [
            OfSecret($"{name} sum of secret scalars", OfFields, group, secret => secret.Add(secret).Dispose()),
            OfSecret($"{name} negative of a secret scalar", OfFields, group, secret => secret.Negate().Dispose()),
            OfSecret($"{name} product of secret scalars", OfFields, group, secret => secret.Multiply(secret).Dispose()),
            OfSecret($"{name} inverse of a secret scalar", OfCurves, group, secret => secret.Invert().Dispose()),
        ];

    private static IEnumerable<Case> Bls()
    {
        var (g1, g2) = (RandomPoint(PrimeGroup.Bls12381G1), RandomPoint(PrimeGroup.Bls12381G2));
        return
        [
            .. Scalars("BLS12-381", g1.Group),
            OfSecret("BLS12-381 G1 generator times a secret", OfCurves, g1.Group, secret => secret.TimesGenerator()),
            OfSecret("BLS12-381 G1 point times a secret", OfCurves, g1.Group, secret => g1.Multiply(secret)),
            OfSecret("BLS12-381 G2 point times a secret", OfCurves, g2.Group, secret => g2.Multiply(secret)),
        ];
    }

    // The key lives as long as the program.
    private static IEnumerable<Case> Paillier()
    {
        var key = PaillierPrivateKey.Generate(SystemRandom.Generator);
        var ciphertext = Encrypt(isFixed: false);
        return
        [
            WithNoise("encryption of a secret", (secret, noise) => key.Encrypt(secret, noise)),
            WithNoise("ciphertext times a secret", (secret, noise) => key.Multiply(ciphertext, secret, noise)),
            new("Paillier decryption of a secret", OfProtocols, isFixed =>
            {
                var encrypted = Encrypt(isFixed);
                return new TimedOperation(() => key.DecryptScalar(encrypted, PlaintextBound.Of(1)).Value.Dispose());
            }),
        ];

        Case WithNoise(string name, Action<SecretScalar, PaillierNoise> operation) => new($"Paillier {name}", OfProtocols, isFixed =>
            {
                var (secret, noise) = (Secret(PrimeGroup.Secp256k1, isFixed), key.DrawNoise(SystemRandom.Generator));
                return new TimedOperation(() => operation(secret, noise), secret, noise);
            });

        PaillierCiphertext Encrypt(bool isFixed)
        {
            using var secret = Secret(PrimeGroup.Secp256k1, isFixed);
            using var noise = key.DrawNoise(SystemRandom.Generator);
            return key.Encrypt(secret, noise);
        }
    }

    private static Case OfSecret(string name, int samples, PrimeGroup group, Action<SecretScalar> operation) =>
        new(name, samples, isFixed =>
        {
            var secret = Secret(group, isFixed);
            return new TimedOperation(() => operation(secret), secret);
        });

    private static Case OfLimbs(string name, PrimeGroup group, Action<LimbScalar[], LimbScalar[]> operation)
    {
        var gadget = Draw(isFixed: false);
        return new(name, OfCurves, isFixed =>
        {
            var pads = Draw(isFixed);
            return new TimedOperation(() => operation(pads, gadget));
        });

        LimbScalar[] Draw(bool isFixed)
        {
            var random = new LimbScalar[Limbs];
            RandomNumberGenerator.Fill(MemoryMarshal.AsBytes(random.AsSpan()));
            return Array.ConvertAll(random, one => group.Field.Limbs.Reduce(one).TimesBit(isFixed ? 0UL : 1UL));
        }
    }

    // The fixed secret is 3: nearly all of its bits and limbs are zero, which is where a shortcut would show.
    private static SecretScalar Secret(PrimeGroup group, bool isFixed)
    {
        var bigEndian = RandomNumberGenerator.GetBytes(PrimeGroup.ScalarLength);
        if (isFixed)
        {
            Array.Clear(bigEndian);
            bigEndian[^1] = 3;
        }

        return group.ReduceSecret(bigEndian);
    }

    private static GroupElement RandomPoint(PrimeGroup group) =>
        group.Generator.MultiplyVarTime(group.Reduce(RandomNumberGenerator.GetBytes(64)));
}
