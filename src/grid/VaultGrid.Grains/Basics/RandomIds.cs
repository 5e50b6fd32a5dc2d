using System.Security.Cryptography;

namespace VaultGrid.Grains;

/// <summary>Ids from the generator that all other randomness comes from. The runtime's own ids bypass it.</summary>
public static class RandomIds
{
    /// <summary>128 random bits.</summary>
    public static Guid Next() => new(RandomNumberGenerator.GetBytes(16));

    /// <summary>A positive number of 62 random bits.</summary>
    public static long NextMark() => (BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long))) >>> 2) + 1;
}
