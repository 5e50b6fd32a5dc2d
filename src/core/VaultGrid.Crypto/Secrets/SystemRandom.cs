using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>The system's generator, for code that takes its randomness as an argument.</summary>
internal static class SystemRandom
{
    public static RandomNumberGenerator Generator { get; } = RandomNumberGenerator.Create();
}
