using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using static VaultGrid.Crypto.Groups.WideSum;

namespace VaultGrid.Crypto.Groups;

/// <summary>
/// Arithmetic modulo an odd prime m of at most 256 bits, on limbs, with R = 2^256. The order and the number of operations depend on the
/// modulus only: carries are numbers and choices are masks. Operands are below m unless a member says otherwise.
/// </summary>
/// <remarks>The hot members are optimised from their first call, so that no interim code with other timing runs on secrets.</remarks>
internal sealed class LimbField
{
    private const MethodImplOptions Hot = MethodImplOptions.AggressiveOptimization;
    private const MethodImplOptions Inline = MethodImplOptions.AggressiveInlining;

    private const int Limbs = LimbScalar.Length / sizeof(ulong);

    private readonly LimbScalar _modulus;
    private readonly LimbScalar _squaredRadix; // R^2 mod m
    private readonly ulong _inverse; // -m^-1 mod 2^64

    /// <param name="modulus">32 bytes, big-endian: an odd prime.</param>
    public LimbField(ReadOnlySpan<byte> modulus)
    {
        _modulus = LimbScalar.FromBigEndian(modulus);

        // Newton: x = m^-1 mod 2^3 is m itself for odd m; every step doubles the number of right bits.
        var x = _modulus.L0;
        for (var bits = 3; bits < 64; bits *= 2)
            x *= 2 - (_modulus.L0 * x);
        _inverse = 0 - x;
        _squaredRadix = LimbScalar.One;
        for (var i = 0; i < 512; i++)
            _squaredRadix = Add(_squaredRadix, _squaredRadix);
    }

    /// <summary>True where R − m &lt; 2^129: then 256 uniform bits modulo m are uniform to within 2^-127.</summary>
    public bool IsNearRadix => _modulus.L3 == ulong.MaxValue && _modulus.L2 >= ulong.MaxValue - 1;

    /// <summary>a + b.</summary>
    [MethodImpl(Hot | Inline)]
    public LimbScalar Add(in LimbScalar a, in LimbScalar b)
    {
        var sum = Sum(a, b, out var carry);
        return SubtractModulusOnce(sum, carry);
    }

    /// <summary>a − b.</summary>
    [MethodImpl(Hot | Inline)]
    public LimbScalar Subtract(in LimbScalar a, in LimbScalar b)
    {
        var difference = Difference(a, b, out var borrow);
        return Sum(difference, _modulus.TimesBit(borrow), out _);
    }

    /// <summary>a·b.</summary>
    public LimbScalar Multiply(in LimbScalar a, in LimbScalar b) => TimesRadix(MultiplyMontgomery(a, b));

    /// <summary>a·R, for any a of 256 bits: the Montgomery form of a.</summary>
    public LimbScalar TimesRadix(in LimbScalar a) => MultiplyMontgomery(a, _squaredRadix);

    /// <summary>a·b/R, for any a of 256 bits (Koç, Acar, Kaliski: CIOS). The sum before the last subtraction is below 2m.</summary>
    [MethodImpl(Hot)]
    public LimbScalar MultiplyMontgomery(in LimbScalar a, in LimbScalar b)
    {
        WideSum sum = default;
        var (x, x1, x2, x3) = (a.L0, a.L1, a.L2, a.L3);
        for (var i = 0; i < Limbs; i++)
        {
            sum.Add(x, b);
            sum.DropLimb(_modulus, _inverse);
            (x, x1, x2) = (x1, x2, x3);
        }
        return SubtractModulusOnce(sum.Low, sum.High.L0);
    }

    /// <summary>Σ a_i·b_i of many numbers of 256 bits. Only the sums for each limb of a are reduced, and joined by Horner's rule.</summary>
    [MethodImpl(Hot)]
    public LimbScalar SumOfProducts(ReadOnlySpan<LimbScalar> a, ReadOnlySpan<LimbScalar> b)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(b.Length, a.Length);
        var limbs = MemoryMarshal.Cast<LimbScalar, ulong>(a);
        LimbScalar total = default;
        for (var limb = Limbs - 1; limb >= 0; limb--)
        {
            WideSum sum = default;
            for (var i = 0; i < b.Length; i++)
                sum.Add(limbs[(Limbs * i) + limb], b[i]);
            total = Add(TimesLimb(total), Reduce(sum.High, sum.Low));
        }
        return total;
    }

    /// <summary>Prepares factors that <see cref="Combine"/> uses many times: c·2^(128 + 64·j) for each factor c and each limb j.</summary>
    public LimbScalar[] Tabulate(params ReadOnlySpan<LimbScalar> factors)
    {
        var table = new LimbScalar[Limbs * factors.Length];
        for (var i = 0; i < table.Length; i++)
            table[i] = TimesLimb(i % Limbs == 0 ? TimesLimb(factors[i / Limbs]) : table[i - 1]);
        return table;
    }

    /// <summary>Σ a_i·c_i of any numbers of 256 bits and tabulated factors, with two steps of reduction in all.</summary>
    [MethodImpl(Hot)]
    public LimbScalar Combine(ReadOnlySpan<LimbScalar> a, ReadOnlySpan<LimbScalar> table)
    {
        var limbs = MemoryMarshal.Cast<LimbScalar, ulong>(a);
        ArgumentOutOfRangeException.ThrowIfNotEqual(table.Length, limbs.Length);
        WideSum sum = default;
        for (var i = 0; i < limbs.Length; i++)
            sum.Add(limbs[i], table[i]);

        // The sum is far below 2^128·m, so two steps leave less than 2m.
        sum.DropLimb(_modulus, _inverse);
        sum.DropLimb(_modulus, _inverse);
        return SubtractModulusOnce(sum.Low, sum.High.L0);
    }

    /// <summary>a^(m − 2), the inverse of a; 0 for 0.</summary>
    public LimbScalar Invert(in LimbScalar a)
    {
        var (x, power) = (TimesRadix(a), TimesRadix(LimbScalar.One));
        var e = Difference(_modulus, new(2, 0, 0, 0), out _);
        ReadOnlySpan<ulong> exponent = [e.L0, e.L1, e.L2, e.L3];
        for (var bit = 255; bit >= 0; bit--)
        {
            power = MultiplyMontgomery(power, power);

            // The exponent is public, so branching on its bits tells nothing.
            if ((exponent[bit >> 6] >> (bit & 63) & 1) != 0)
                power = MultiplyMontgomery(power, x);
        }
        return MultiplyMontgomery(power, LimbScalar.One);
    }

    /// <summary>a mod m, for any a of 256 bits.</summary>
    [MethodImpl(Hot | Inline)]
    public LimbScalar Reduce(in LimbScalar a) =>
        _modulus.L3 >> 63 != 0 ? SubtractModulusOnce(a, 0) : MultiplyMontgomery(TimesRadix(a), LimbScalar.One);

    /// <summary>high·R + low mod m, for any two numbers of 256 bits.</summary>
    public LimbScalar Reduce(in LimbScalar high, in LimbScalar low) => Add(TimesRadix(high), Reduce(low));

    /// <summary>True if a number of 256 bits is below m.</summary>
    [MethodImpl(Hot)]
    public bool IsReduced(in LimbScalar a)
    {
        _ = Difference(a, _modulus, out var borrow);
        return borrow != 0;
    }

    private LimbScalar TimesLimb(in LimbScalar a) => Multiply(new(0, 1, 0, 0), a);

    [MethodImpl(Inline)]
    private static ulong AddWithCarry(ulong a, ulong b, ref ulong carry)
    {
        var sum = a + b;
        var result = sum + carry;
        carry = Below(sum, b) | Below(result, sum);
        return result;
    }

    [MethodImpl(Inline)]
    private static ulong SubtractWithBorrow(ulong a, ulong b, ref ulong borrow)
    {
        var difference = a - b;
        var result = difference - borrow;
        borrow = Below(a, b) | Below(difference, borrow);
        return result;
    }

    [MethodImpl(Inline)]
    private static LimbScalar Sum(in LimbScalar a, in LimbScalar b, out ulong carry)
    {
        carry = 0;
        return new(
            AddWithCarry(a.L0, b.L0, ref carry),
            AddWithCarry(a.L1, b.L1, ref carry),
            AddWithCarry(a.L2, b.L2, ref carry),
            AddWithCarry(a.L3, b.L3, ref carry)
        );
    }

    [MethodImpl(Inline)]
    private static LimbScalar Difference(in LimbScalar a, in LimbScalar b, out ulong borrow)
    {
        borrow = 0;
        return new(
            SubtractWithBorrow(a.L0, b.L0, ref borrow),
            SubtractWithBorrow(a.L1, b.L1, ref borrow),
            SubtractWithBorrow(a.L2, b.L2, ref borrow),
            SubtractWithBorrow(a.L3, b.L3, ref borrow)
        );
    }

    // number (with a bit of weight 2^256 above it) < 2m: takes m away if it is not below m.
    [MethodImpl(Inline)]
    private LimbScalar SubtractModulusOnce(in LimbScalar number, ulong above)
    {
        var difference = Difference(number, _modulus, out var borrow);
        var isBelow = borrow & (above ^ 1);
        var (kept, reduced) = (number.TimesBit(isBelow), difference.TimesBit(isBelow ^ 1));
        return new(kept.L0 | reduced.L0, kept.L1 | reduced.L1, kept.L2 | reduced.L2, kept.L3 | reduced.L3);
    }
}
