using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>What a computation with secrets leaves on the stack below its caller.</summary>
internal static class StackResidue
{
    // The deepest chain of frames below a multiplication: tables of 64 points of 384 bytes, and a dozen frames of temporaries.
    private const int Deepest = 48 * 1024;

    /// <summary>
    /// Overwrites the stack below the caller. Copies in registers, and frames that the runtime moved elsewhere, are out of reach
    /// (threat-model.md).
    /// </summary>
    /// <param name="depth">Bytes that the computation's frames can have taken.</param>
    [MethodImpl(MethodImplOptions.NoInlining)]
    [SkipLocalsInit]
    public static void Wipe(int depth = Deepest)
    {
        Span<byte> below = stackalloc byte[depth];
        CryptographicOperations.ZeroMemory(below);
    }
}
