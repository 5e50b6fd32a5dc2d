using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Benchmarks;

/// <summary>Timing tests of the arithmetic on secrets that is written here: BLS12-381, Paillier and the multiplication of DKLs.</summary>
internal static class TimingRows
{
    private const string Control = "timing control: BLS12-381 G1 times a public number, which must leak";
    private const int CurveSamples = 20_000;
    private const int PaillierSamples = 1_500;
    private const int DklsSamples = 1_500;

    public static void Measure(Report report, Effort effort)
    {
        var samples = effort.Count(CurveSamples);
        var (g1, g2) = (RandomPoint(PrimeGroup.Bls12381G1), RandomPoint(PrimeGroup.Bls12381G2));
        var control = LeakageTest.Run(samples, isFixed =>
        {
            using var secret = Secret(g1.Group, isFixed);
            var number = secret.Reveal();
            return new TimedOperation(() => g1.MultiplyVarTime(number));
        });
        if (control <= LeakageTest.Threshold)
            throw new BenchmarkException("the timing test missed a known leak: the machine is too busy for it");
        report.Add(Control, "|t|", new Sample(control, 0));

        TestCurve("G1 generator times a secret", g1.Group, secret => secret.TimesGenerator());
        TestCurve("G1 point times a secret", g1.Group, secret => g1.Multiply(secret));
        TestCurve("G2 point times a secret", g2.Group, secret => g2.Multiply(secret));
        TestCurve("product of secret scalars", g1.Group, secret => secret.Multiply(secret).Dispose());
        TestCurve("inverse of a secret scalar", g1.Group, secret => secret.Invert().Dispose());
        TestPaillier(report, effort.Count(PaillierSamples));
        Test(report, "DKLs answer to an extension, by Δ", effort.Count(DklsSamples), DklsTimings.Alice);
        Test(report, "DKLs extension and check of its answer, by b", effort.Count(DklsSamples), DklsTimings.Bob);

        void TestCurve(string name, PrimeGroup group, Action<SecretScalar> operation) =>
            Test(report, $"BLS12-381 {name}", samples, isFixed =>
            {
                var secret = Secret(group, isFixed);
                return new TimedOperation(() => operation(secret), secret);
            });
    }

    private static void TestPaillier(Report report, int samples)
    {
        using var random = RandomNumberGenerator.Create();
        using var key = PaillierPrivateKey.Generate(random);
        var ciphertext = Encrypt(isFixed: false);

        TestWithNoise("encryption of a secret", (secret, noise) => key.Encrypt(secret, noise));
        TestWithNoise("ciphertext times a secret", (secret, noise) => key.Multiply(ciphertext, secret, noise));
        Test(report, "Paillier decryption of a secret", samples, isFixed =>
        {
            var encrypted = Encrypt(isFixed);
            return new TimedOperation(() => key.DecryptScalar(encrypted, PlaintextBound.Of(1)).Value.Dispose());
        });

        void TestWithNoise(string name, Action<SecretScalar, PaillierNoise> operation) =>
            Test(report, $"Paillier {name}", samples, isFixed =>
            {
                var secret = Secret(PrimeGroup.Secp256k1, isFixed);
                var noise = key.DrawNoise(random);
                return new TimedOperation(() => operation(secret, noise), secret, noise);
            });

        PaillierCiphertext Encrypt(bool isFixed)
        {
            using var secret = Secret(PrimeGroup.Secp256k1, isFixed);
            using var noise = key.DrawNoise(random);
            return key.Encrypt(secret, noise);
        }
    }

    private static void Test(Report report, string name, int samples, Func<bool, TimedOperation> prepare)
    {
        var t = LeakageTest.Run(samples, prepare);
        report.Add($"timing of {name}", "|t|", new Sample(t, 0), "threshold of a leak", new Sample(LeakageTest.Threshold, 0));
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
