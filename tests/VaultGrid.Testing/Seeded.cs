using System.Globalization;

namespace VaultGrid.Testing;

/// <summary>A generator whose seed a failure prints and VAULTGRID_SEED brings back.</summary>
public static class Seeded
{
    /// <summary>Begins.</summary>
    /// <param name="seed">What a failure prints.</param>
    /// <param name="usual">The seed unless one is given; null draws one.</param>
    public static Random New(out string seed, int? usual = null)
    {
        var number = Environment.GetEnvironmentVariable("VAULTGRID_SEED") is { Length: > 0 } given
            ? int.Parse(given, CultureInfo.InvariantCulture)
            : usual ?? System.Security.Cryptography.RandomNumberGenerator.GetInt32(int.MaxValue);
        seed = $"VAULTGRID_SEED={number}";
        return new Random(number);
    }
}
