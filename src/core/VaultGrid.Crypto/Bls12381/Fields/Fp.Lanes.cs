using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using VaultGrid.Crypto.Fields;
using Lanes = System.Runtime.Intrinsics.Vector256<ulong>;

namespace VaultGrid.Crypto.Bls12381;

/// <summary>
/// Four products at once, one in each lane of AVX2, in about the time of one. Lanes multiply 32 bits by 32, so each digit is taken as two
/// halves of 28 bits; R stays 2^392.
/// The instructions are the same whatever the elements are.
/// </summary>
internal readonly unsafe partial struct Fp
{
    private const int Halves = 14;
    private const int HalfBits = Radix56.Bits / 2;
    private const ulong HalfMask = (1UL << HalfBits) - 1;

    /// <summary>True where <see cref="Products"/> is faster than its products one by one.</summary>
    public static bool HasLanes => Avx2.IsSupported;

    /// <summary>a0·b0 to a3·b3. Factors may be unreduced as those of one product may.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Products(in Fp a0, in Fp b0, in Fp a1, in Fp b1, in Fp a2, in Fp b2, in Fp a3, in Fp b3, out Four<Fp> products)
    {
        if (!HasLanes)
        {
            (products.A, products.B, products.C, products.D) = (a0 * b0, a1 * b1, a2 * b2, a3 * b3);
            return;
        }

        // Aligned, which locals are not: every second load would reach over two cache lines.
        Unsafe.SkipInit(out Room room);
        var a = (Lanes*)(((nint)(&room) + 31) & ~31);
        Spread(a0, a1, a2, a3, a);
        Spread(b0, b1, b2, b3, a + Halves);
        Multiply(a, a + Halves, words: a);
        Gather(a, out products);
    }

    // As the product of one: a row for each half of b, and a reduction after each row. A word gets 14 products below 2^58, 14 below 2^56
    // and a carry, so it stays below 2^63.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Multiply(Lanes* a, Lanes* b, Lanes* words)
    {
        Lanes t0,
            t1,
            t2,
            t3,
            t4,
            t5,
            t6,
            t7,
            t8,
            t9,
            t10,
            t11,
            t12;
        t0 = t1 = t2 = t3 = t4 = t5 = t6 = t7 = t8 = t9 = t10 = t11 = t12 = Lanes.Zero;
        for (var i = 0; i < Halves; i++)
        {
            var factor = b[i];
            t0 += Times(factor, a[0]);
            var m = Times(t0, Vector256.Create(NegativeInverse)) & Vector256.Create(HalfMask);
            t0 = (t0 + Times(m, Vector256.Create(P0 & HalfMask))) >>> HalfBits;
            t0 += t1 + Times(factor, a[1]) + Times(m, Vector256.Create(P0 >> HalfBits));
            t1 = t2 + Times(factor, a[2]) + Times(m, Vector256.Create(P1 & HalfMask));
            t2 = t3 + Times(factor, a[3]) + Times(m, Vector256.Create(P1 >> HalfBits));
            t3 = t4 + Times(factor, a[4]) + Times(m, Vector256.Create(P2 & HalfMask));
            t4 = t5 + Times(factor, a[5]) + Times(m, Vector256.Create(P2 >> HalfBits));
            t5 = t6 + Times(factor, a[6]) + Times(m, Vector256.Create(P3 & HalfMask));
            t6 = t7 + Times(factor, a[7]) + Times(m, Vector256.Create(P3 >> HalfBits));
            t7 = t8 + Times(factor, a[8]) + Times(m, Vector256.Create(P4 & HalfMask));
            t8 = t9 + Times(factor, a[9]) + Times(m, Vector256.Create(P4 >> HalfBits));
            t9 = t10 + Times(factor, a[10]) + Times(m, Vector256.Create(P5 & HalfMask));
            t10 = t11 + Times(factor, a[11]) + Times(m, Vector256.Create(P5 >> HalfBits));
            t11 = t12 + Times(factor, a[12]) + Times(m, Vector256.Create(P6 & HalfMask));
            t12 = Times(factor, a[13]) + Times(m, Vector256.Create(P6 >> HalfBits));
        }

        // Of an odd word the lower 28 bits are the upper half of a digit, and the rest belongs to the next digit.
        words[0] = t0 + ((t1 << 36) >>> 8);
        words[1] = t2 + ((t3 << 36) >>> 8) + (t1 >>> HalfBits);
        words[2] = t4 + ((t5 << 36) >>> 8) + (t3 >>> HalfBits);
        words[3] = t6 + ((t7 << 36) >>> 8) + (t5 >>> HalfBits);
        words[4] = t8 + ((t9 << 36) >>> 8) + (t7 >>> HalfBits);
        words[5] = t10 + ((t11 << 36) >>> 8) + (t9 >>> HalfBits);
        words[6] = t12 + (t11 >>> HalfBits);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Spread(in Fp a, in Fp b, in Fp c, in Fp d, Lanes* halves)
    {
        var (d0, d1, d2, d3) = Transpose(
            Vector256.LoadUnsafe(in a._0),
            Vector256.LoadUnsafe(in b._0),
            Vector256.LoadUnsafe(in c._0),
            Vector256.LoadUnsafe(in d._0)
        );
        var (d4, d5, d6, _) = Transpose(
            Vector256.LoadUnsafe(in a._4),
            Vector256.LoadUnsafe(in b._4),
            Vector256.LoadUnsafe(in c._4),
            Vector256.LoadUnsafe(in d._4)
        );
        var mask = Vector256.Create(HalfMask);
        (halves[0], halves[1]) = (d0 & mask, d0 >>> HalfBits);
        (halves[2], halves[3]) = (d1 & mask, d1 >>> HalfBits);
        (halves[4], halves[5]) = (d2 & mask, d2 >>> HalfBits);
        (halves[6], halves[7]) = (d3 & mask, d3 >>> HalfBits);
        (halves[8], halves[9]) = (d4 & mask, d4 >>> HalfBits);
        (halves[10], halves[11]) = (d5 & mask, d5 >>> HalfBits);
        (halves[12], halves[13]) = (d6 & mask, d6 >>> HalfBits);
    }

    // Words of a value t below 2p, carried into digits. Lanes shift without a sign, so t - p is t + (R - p), which reaches R unless t is
    // below p.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Gather(Lanes* t, out Four<Fp> all)
    {
        var (s0, d0) = (t[0], t[0] + Vector256.Create(Radix56.Mask - P0 + 1));
        var (s1, d1) = (t[1] + (s0 >>> 56), t[1] + Vector256.Create(Radix56.Mask - P1) + (d0 >>> 56));
        var (s2, d2) = (t[2] + (s1 >>> 56), t[2] + Vector256.Create(Radix56.Mask - P2) + (d1 >>> 56));
        var (s3, d3) = (t[3] + (s2 >>> 56), t[3] + Vector256.Create(Radix56.Mask - P3) + (d2 >>> 56));
        var (s4, d4) = (t[4] + (s3 >>> 56), t[4] + Vector256.Create(Radix56.Mask - P4) + (d3 >>> 56));
        var (s5, d5) = (t[5] + (s4 >>> 56), t[5] + Vector256.Create(Radix56.Mask - P5) + (d4 >>> 56));
        var (s6, d6) = (t[6] + (s5 >>> 56), t[6] + Vector256.Create(Radix56.Mask - P6) + (d5 >>> 56));
        var isBelow = (d6 >>> 56) - Lanes.One;

        Unsafe.SkipInit(out all);
        Store(Transpose(Digit(s0, d0, isBelow), Digit(s1, d1, isBelow), Digit(s2, d2, isBelow), Digit(s3, d3, isBelow)), ref all, 0);
        Store(Transpose(Digit(s4, d4, isBelow), Digit(s5, d5, isBelow), Digit(s6, d6, isBelow), Lanes.Zero), ref all, 4);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Lanes Times(Lanes a, Lanes b) => Avx2.Multiply(a.AsUInt32(), b.AsUInt32());

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Lanes Digit(Lanes yes, Lanes no, Lanes mask) => Avx2.BlendVariable(no, yes, mask) & Vector256.Create(Radix56.Mask);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (Lanes A, Lanes B, Lanes C, Lanes D) Transpose(Lanes a, Lanes b, Lanes c, Lanes d)
    {
        var (evenAB, oddAB, evenCD, oddCD) = (Avx2.UnpackLow(a, b), Avx2.UnpackHigh(a, b), Avx2.UnpackLow(c, d), Avx2.UnpackHigh(c, d));
        return (
            Avx2.Permute2x128(evenAB, evenCD, 0x20),
            Avx2.Permute2x128(oddAB, oddCD, 0x20),
            Avx2.Permute2x128(evenAB, evenCD, 0x31),
            Avx2.Permute2x128(oddAB, oddCD, 0x31)
        );
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Store((Lanes A, Lanes B, Lanes C, Lanes D) digits, ref Four<Fp> all, nuint from)
    {
        digits.A.StoreUnsafe(ref Unsafe.AsRef(in all.A._0), from);
        digits.B.StoreUnsafe(ref Unsafe.AsRef(in all.B._0), from);
        digits.C.StoreUnsafe(ref Unsafe.AsRef(in all.C._0), from);
        digits.D.StoreUnsafe(ref Unsafe.AsRef(in all.D._0), from);
    }

    [InlineArray((2 * Halves) + 1)]
    private struct Room
    {
        private Lanes _0;
    }
}
