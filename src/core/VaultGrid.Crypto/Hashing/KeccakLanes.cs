using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace VaultGrid.Crypto;

/// <summary>What Keccak does with a lane of 64 bits, or with the same lane of several states at once.</summary>
internal interface IKeccakLanes<TLane>
    where TLane : unmanaged
{
    static abstract TLane Broadcast(ulong value);

    static abstract TLane Xor(TLane a, TLane b);

    /// <summary>a ⊕ (¬b ∧ c).</summary>
    static abstract TLane XorAndNot(TLane a, TLane b, TLane c);

    static abstract TLane RotateLeft(TLane a, [ConstantExpected] byte bits);
}

/// <summary>One state, on any processor.</summary>
internal readonly struct OneKeccakLane : IKeccakLanes<ulong>
{
    public static ulong Broadcast(ulong value) => value;

    public static ulong Xor(ulong a, ulong b) => a ^ b;

    public static ulong XorAndNot(ulong a, ulong b, ulong c) => a ^ (~b & c);

    public static ulong RotateLeft(ulong a, [ConstantExpected] byte bits) => BitOperations.RotateLeft(a, bits);
}

/// <summary>Four states, where <see cref="Vector256.IsHardwareAccelerated"/>.</summary>
internal readonly struct FourKeccakLanes : IKeccakLanes<Vector256<ulong>>
{
    // The truth table that VPTERNLOG takes: the function of its three columns.
    private const byte XorAndNotTable = 0xF0 ^ (~0xCC & 0xAA);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> Broadcast(ulong value) => Vector256.Create(value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> Xor(Vector256<ulong> a, Vector256<ulong> b) => a ^ b;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> XorAndNot(Vector256<ulong> a, Vector256<ulong> b, Vector256<ulong> c) =>
        Avx512F.VL.IsSupported ? Avx512F.VL.TernaryLogic(a, b, c, XorAndNotTable) : a ^ Vector256.AndNot(c, b);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> RotateLeft(Vector256<ulong> a, [ConstantExpected] byte bits) =>
        Avx512F.VL.IsSupported ? Avx512F.VL.RotateLeft(a, bits) : (a << bits) | (a >>> (64 - bits));
}
