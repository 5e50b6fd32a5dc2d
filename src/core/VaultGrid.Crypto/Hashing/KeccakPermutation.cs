using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// Keccak-f[1600] (FIPS 202, section 3): 24 rounds of θ, ρ, π, χ, ι over 25 lanes of 64 bits. Lane (x, y) stands at index x + 5y.
/// Branches and indexes depend on nothing but the round number, so the time tells nothing of the state.
/// </summary>
internal static class KeccakPermutation
{
    /// <summary>Number of 64-bit lanes in the state.</summary>
    internal const int Lanes = 25;

    // ι: the round constants, which the linear feedback shift register of section 3.2.5 produces.
    // csharpier-ignore
    private static ReadOnlySpan<ulong> RoundConstants =>
    [
        0x0000000000000001, 0x0000000000008082, 0x800000000000808A, 0x8000000080008000,
        0x000000000000808B, 0x0000000080000001, 0x8000000080008081, 0x8000000000008009,
        0x000000000000008A, 0x0000000000000088, 0x0000000080008009, 0x000000008000000A,
        0x000000008000808B, 0x800000000000008B, 0x8000000000008089, 0x8000000000008003,
        0x8000000000008002, 0x8000000000000080, 0x000000000000800A, 0x800000008000000A,
        0x8000000080008081, 0x8000000000008080, 0x0000000080000001, 0x8000000080008008,
    ];

    internal static void Apply(Span<ulong> state)
    {
        Span<ulong> scratch = stackalloc ulong[Lanes];
        Apply<ulong, OneKeccakLane>(state, scratch);
        CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(scratch));
    }

    /// <summary>Permutes as many states as a <typeparamref name="TLane"/> has lanes. The caller wipes the 25 lanes of scratch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal static void Apply<TLane, T>(Span<TLane> state, Span<TLane> scratch)
        where TLane : unmanaged
        where T : struct, IKeccakLanes<TLane>
    {
        for (var round = 0; round < RoundConstants.Length; round += 2)
        {
            Round<TLane, T>(state, scratch, RoundConstants[round]);
            Round<TLane, T>(scratch, state, RoundConstants[round + 1]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void Round<TLane, T>(ReadOnlySpan<TLane> from, Span<TLane> to, ulong constant)
        where TLane : unmanaged
        where T : struct, IKeccakLanes<TLane>
    {
        // One check here instead of one at every lane below.
        var a = from[..Lanes];
        var e = to[..Lanes];

        // θ: every lane takes in the parities of the column to its left and of the turned column to its right.
        var c0 = T.Xor(T.Xor(T.Xor(a[0], a[5]), T.Xor(a[10], a[15])), a[20]);
        var c1 = T.Xor(T.Xor(T.Xor(a[1], a[6]), T.Xor(a[11], a[16])), a[21]);
        var c2 = T.Xor(T.Xor(T.Xor(a[2], a[7]), T.Xor(a[12], a[17])), a[22]);
        var c3 = T.Xor(T.Xor(T.Xor(a[3], a[8]), T.Xor(a[13], a[18])), a[23]);
        var c4 = T.Xor(T.Xor(T.Xor(a[4], a[9]), T.Xor(a[14], a[19])), a[24]);
        var d0 = T.Xor(c4, T.RotateLeft(c1, 1));
        var d1 = T.Xor(c0, T.RotateLeft(c2, 1));
        var d2 = T.Xor(c1, T.RotateLeft(c3, 1));
        var d3 = T.Xor(c2, T.RotateLeft(c4, 1));
        var d4 = T.Xor(c3, T.RotateLeft(c0, 1));

        // Row by row. ρ turns lane (x, y) and π moves it to (y, 2x + 3y); χ is the only step that is not linear.
        var b0 = T.Xor(a[0], d0);
        var b1 = T.RotateLeft(T.Xor(a[6], d1), 44);
        var b2 = T.RotateLeft(T.Xor(a[12], d2), 43);
        var b3 = T.RotateLeft(T.Xor(a[18], d3), 21);
        var b4 = T.RotateLeft(T.Xor(a[24], d4), 14);
        e[0] = T.XorAndNot(b0, b1, b2);
        e[1] = T.XorAndNot(b1, b2, b3);
        e[2] = T.XorAndNot(b2, b3, b4);
        e[3] = T.XorAndNot(b3, b4, b0);
        e[4] = T.XorAndNot(b4, b0, b1);

        b0 = T.RotateLeft(T.Xor(a[3], d3), 28);
        b1 = T.RotateLeft(T.Xor(a[9], d4), 20);
        b2 = T.RotateLeft(T.Xor(a[10], d0), 3);
        b3 = T.RotateLeft(T.Xor(a[16], d1), 45);
        b4 = T.RotateLeft(T.Xor(a[22], d2), 61);
        e[5] = T.XorAndNot(b0, b1, b2);
        e[6] = T.XorAndNot(b1, b2, b3);
        e[7] = T.XorAndNot(b2, b3, b4);
        e[8] = T.XorAndNot(b3, b4, b0);
        e[9] = T.XorAndNot(b4, b0, b1);

        b0 = T.RotateLeft(T.Xor(a[1], d1), 1);
        b1 = T.RotateLeft(T.Xor(a[7], d2), 6);
        b2 = T.RotateLeft(T.Xor(a[13], d3), 25);
        b3 = T.RotateLeft(T.Xor(a[19], d4), 8);
        b4 = T.RotateLeft(T.Xor(a[20], d0), 18);
        e[10] = T.XorAndNot(b0, b1, b2);
        e[11] = T.XorAndNot(b1, b2, b3);
        e[12] = T.XorAndNot(b2, b3, b4);
        e[13] = T.XorAndNot(b3, b4, b0);
        e[14] = T.XorAndNot(b4, b0, b1);

        b0 = T.RotateLeft(T.Xor(a[4], d4), 27);
        b1 = T.RotateLeft(T.Xor(a[5], d0), 36);
        b2 = T.RotateLeft(T.Xor(a[11], d1), 10);
        b3 = T.RotateLeft(T.Xor(a[17], d2), 15);
        b4 = T.RotateLeft(T.Xor(a[23], d3), 56);
        e[15] = T.XorAndNot(b0, b1, b2);
        e[16] = T.XorAndNot(b1, b2, b3);
        e[17] = T.XorAndNot(b2, b3, b4);
        e[18] = T.XorAndNot(b3, b4, b0);
        e[19] = T.XorAndNot(b4, b0, b1);

        b0 = T.RotateLeft(T.Xor(a[2], d2), 62);
        b1 = T.RotateLeft(T.Xor(a[8], d3), 55);
        b2 = T.RotateLeft(T.Xor(a[14], d4), 39);
        b3 = T.RotateLeft(T.Xor(a[15], d0), 41);
        b4 = T.RotateLeft(T.Xor(a[21], d1), 2);
        e[20] = T.XorAndNot(b0, b1, b2);
        e[21] = T.XorAndNot(b1, b2, b3);
        e[22] = T.XorAndNot(b2, b3, b4);
        e[23] = T.XorAndNot(b3, b4, b0);
        e[24] = T.XorAndNot(b4, b0, b1);

        // ι
        e[0] = T.Xor(e[0], T.Broadcast(constant));
    }
}
