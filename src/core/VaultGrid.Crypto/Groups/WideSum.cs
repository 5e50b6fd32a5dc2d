using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace VaultGrid.Crypto.Groups;

/// <summary>
/// A sum of products of one limb and one <see cref="LimbScalar"/>, in six limbs, so that <see cref="LimbField"/> reduces many products at
/// once. Carries are numbers: nothing branches.
/// </summary>
[DebuggerDisplay("WideSum(redacted)")]
internal struct WideSum
{
    private const MethodImplOptions Inline = MethodImplOptions.AggressiveInlining;

    private ulong _l0;
    private ulong _l1;
    private ulong _l2;
    private ulong _l3;
    private ulong _l4;
    private ulong _l5;

    /// <summary>The sum modulo 2^256.</summary>
    public readonly LimbScalar Low
    {
        [MethodImpl(Inline)]
        get => new(_l0, _l1, _l2, _l3);
    }

    /// <summary>The sum divided by 2^256.</summary>
    public readonly LimbScalar High
    {
        [MethodImpl(Inline)]
        get => new(_l4, _l5, 0, 0);
    }

    /// <summary>Adds x·b.</summary>
    [MethodImpl(Inline)]
    public void Add(ulong x, in LimbScalar b)
    {
        var carry = 0UL;
        _l0 = MultiplyAdd(x, b.L0, _l0, ref carry);
        _l1 = MultiplyAdd(x, b.L1, _l1, ref carry);
        _l2 = MultiplyAdd(x, b.L2, _l2, ref carry);
        _l3 = MultiplyAdd(x, b.L3, _l3, ref carry);
        _l4 += carry;
        _l5 += Below(_l4, carry);
    }

    /// <summary>One step of Montgomery's reduction: divides by 2^64 modulo m.</summary>
    /// <param name="modulus">m.</param>
    /// <param name="inverse">−m^-1 mod 2^64.</param>
    [MethodImpl(Inline)]
    public void DropLimb(in LimbScalar modulus, ulong inverse)
    {
        Add(_l0 * inverse, modulus);
        (_l0, _l1, _l2, _l3, _l4, _l5) = (_l1, _l2, _l3, _l4, _l5, 0);
    }

    /// <summary>1 if a &lt; b, else 0.</summary>
    [MethodImpl(Inline)]
    public static ulong Below(ulong a, ulong b) => Unsafe.BitCast<bool, byte>(a < b);

    [MethodImpl(Inline)]
    private static ulong MultiplyAdd(ulong a, ulong b, ulong addend, ref ulong carry)
    {
        var high = Math.BigMul(a, b, out var product);
        var low = product + addend;
        high += Below(low, addend);
        low += carry;
        carry = high + Below(low, carry);
        return low;
    }
}
