using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace VaultGrid.Crypto;

/// <summary>What Keccak does with a lane of 64 bits, or with the same lane of several states at once.</summary>
internal interface IKeccakLanes<TLane>
    where TLane : unmanaged
{
    static abstract TLane Broadcast(ulong value);

    static abstract TLane Xor(TLane a, TLane b);

    /// <summary>a ⊕ (¬b ∧ c).</summary>
    static abstract TLane XorAndNot(TLane a, TLane b, TLane c);

    static abstract TLane RotateLeft(TLane a, int bits);
}

/// <summary>One state, on any processor.</summary>
internal readonly struct OneKeccakLane : IKeccakLanes<ulong>
{
    public static ulong Broadcast(ulong value) => value;

    public static ulong Xor(ulong a, ulong b) => a ^ b;

    public static ulong XorAndNot(ulong a, ulong b, ulong c) => a ^ (~b & c);

    public static ulong RotateLeft(ulong a, int bits) => BitOperations.RotateLeft(a, bits);
}

/// <summary>Four states, where <see cref="Vector256.IsHardwareAccelerated"/>.</summary>
internal readonly struct FourKeccakLanes : IKeccakLanes<Vector256<ulong>>
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> Broadcast(ulong value) => Vector256.Create(value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> Xor(Vector256<ulong> a, Vector256<ulong> b) => a ^ b;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> XorAndNot(Vector256<ulong> a, Vector256<ulong> b, Vector256<ulong> c) => a ^ Vector256.AndNot(c, b);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<ulong> RotateLeft(Vector256<ulong> a, int bits) => (a << bits) | (a >>> (64 - bits));
}
