using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// Points of P-256 times secrets, by OpenSSL's arithmetic without the platform's key objects around it, which would check each point twice
/// more and cost four times as much.
/// The secret is in OpenSSL's memory for as long as the multiplication takes, and is wiped there.
/// </summary>
internal static unsafe class P256Curve
{
    /// <summary>Bytes of a scalar and of a coordinate.</summary>
    public const int ScalarLength = 32;

    /// <summary>Bytes of a compressed point.</summary>
    public const int CompressedLength = 1 + ScalarLength;

    private const int PointLength = P256PublicKey.Length;

    // OpenSSL's multiplications keep the scalar's digits on the stack, in frames of less than 1 KB.
    private const int StackDepth = 4096;

    private static readonly ScalarField Scalars = new(Order, littleEndian: false);

    private static readonly Lazy<nint> Only = new(MakeGroup);

    /// <summary>The group's order (SP 800-186, 3.2.1.3), big-endian.</summary>
    public static byte[] Order => Convert.FromHexString("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551");

    /// <summary>OpenSSL's group; lives as long as the process, and is only read.</summary>
    public static nint Group => Only.Value;

    /// <summary>
    /// True for the uncompressed form of a point on the curve: every such point is of the group's order, since the cofactor is 1.
    /// </summary>
    public static bool IsPoint(ReadOnlySpan<byte> uncompressed)
    {
        using var work = new Work(Only.Value);
        return uncompressed is { Length: PointLength } and [OpenSsl.Uncompressed, ..] && work.TryRead(uncompressed);
    }

    /// <summary>The uncompressed form of a compressed point; null for anything else.</summary>
    public static byte[]? Decompress(ReadOnlySpan<byte> compressed)
    {
        using var work = new Work(Only.Value);
        var hasForm = compressed.Length == CompressedLength && (compressed[0] & ~1) == OpenSsl.Compressed;
        return hasForm && work.TryRead(compressed) ? work.ToPoint() : null;
    }

    /// <summary>The sum of public points, all uncompressed; null for the identity.</summary>
    public static byte[]? Sum(IReadOnlyList<byte[]> points)
    {
        using var sum = new Work(Only.Value);
        using var next = new Work(Only.Value);
        sum.Read(points[0]);
        foreach (var point in points.Skip(1))
        {
            next.Read(point);
            sum.Add(next);
        }

        return sum.ToPoint();
    }

    /// <summary>True for a number from 1 to the order less 1. The answer is public from here on.</summary>
    public static bool IsScalar(SecretBytes scalar)
    {
        Span<byte> zero = stackalloc byte[ScalarLength];
        zero.Clear();
        var fits =
            scalar.Length == ScalarLength && Scalars.IsReduced(scalar.Span) && !CryptographicOperations.FixedTimeEquals(scalar.Span, zero);
        GC.KeepAlive(scalar);
        return fits;
    }

    /// <summary>scalar·G, uncompressed, in constant time; null for a scalar of 0.</summary>
    /// <param name="scalar">Below the order; stays the caller's.</param>
    public static byte[]? TimesGenerator(SecretBytes scalar)
    {
        using var work = new Work(Only.Value);
        work.TimesGenerator(scalar);
        return work.ToPoint();
    }

    /// <summary>scalar·point, uncompressed, in constant time; null for a scalar of 0.</summary>
    /// <param name="scalar">Below the order; stays the caller's.</param>
    /// <param name="point">One (<see cref="IsPoint"/>).</param>
    public static byte[]? Product(SecretBytes scalar, ReadOnlySpan<byte> point)
    {
        using var work = new Work(Only.Value);
        work.Read(point);
        work.Times(scalar);
        return work.ToPoint();
    }

    /// <summary>The x coordinate of scalar·point (NIST SP 800-56A, 5.7.1.2), in constant time: 32 bytes.</summary>
    /// <param name="scalar">One (<see cref="IsScalar"/>); stays the caller's.</param>
    /// <param name="point">One (<see cref="IsPoint"/>).</param>
    public static SecretBytes XOfProduct(SecretBytes scalar, ReadOnlySpan<byte> point)
    {
        using var work = new Work(Only.Value);
        work.Read(point);
        work.Times(scalar);
        using var product = new SecretBytes(PointLength);
        work.Write(product.Span);
        GC.KeepAlive(product);
        return product.Slice(1, ScalarLength);
    }

    /// <summary>What a function of OpenSSL made.</summary>
    public static nint NotNull(nint made, string function)
    {
        NativeCallException.ThrowUnless(made != 0, 0, function);
        return made;
    }

    // The platform is made to initialise the library first: it does so in a way that doesn't take the library down at the
    // process's end while threads still use it.
    private static nint MakeGroup()
    {
        _ = SHA256.HashData([]);
        return NotNull(OpenSsl.NewGroup(OpenSsl.P256), "EC_GROUP_new_by_curve_name");
    }

    /// <summary>A point and what computing with it needs; all of it is wiped.</summary>
    private ref struct Work : IDisposable
    {
        private readonly nint _group;
        private readonly nint _context;
        private readonly nint _point;

        public Work(nint group)
        {
            _group = group;
            _context = NotNull(OpenSsl.NewContext(), "BN_CTX_secure_new");
            _point = OpenSsl.NewPoint(group);
            if (_point != 0)
                return;
            OpenSsl.WipeContext(_context);
            throw new NativeCallException("EC_POINT_new", 0);
        }

        // OpenSSL also takes the hybrid form and the identity: callers check the form.
        public readonly bool TryRead(ReadOnlySpan<byte> encoded)
        {
            fixed (byte* bytes = encoded)
            {
                if (OpenSsl.ReadPoint(_group, _point, bytes, (nuint)encoded.Length, _context) == 1)
                    return true;
            }

            OpenSsl.ClearErrors();
            return false;
        }

        public readonly void Read(ReadOnlySpan<byte> uncompressed) =>
            NativeCallException.ThrowUnless(uncompressed.Length == PointLength && TryRead(uncompressed), 0, "EC_POINT_oct2point");

        public readonly void Add(Work other)
        {
            var code = OpenSsl.Add(_group, _point, _point, other._point, _context);
            NativeCallException.ThrowUnless(code == 1, code, "EC_POINT_add");
        }

        public readonly void TimesGenerator(SecretBytes scalar)
        {
            WorkMeter.Add(Metered.PublicKeyOperations);
            var number = Number(scalar);
            var code = OpenSsl.Multiply(_group, _point, number, 0, 0, _context);
            StackResidue.Wipe(StackDepth);
            OpenSsl.WipeNumber(number);
            NativeCallException.ThrowUnless(code == 1, code, "EC_POINT_mul");
        }

        public readonly void Times(SecretBytes scalar)
        {
            WorkMeter.Add(Metered.PublicKeyOperations);
            var number = Number(scalar);
            var code = OpenSsl.Multiply(_group, _point, 0, _point, number, _context);
            StackResidue.Wipe(StackDepth);
            OpenSsl.WipeNumber(number);
            NativeCallException.ThrowUnless(code == 1, code, "EC_POINT_mul");
        }

        public readonly void Write(Span<byte> uncompressed)
        {
            fixed (byte* bytes = uncompressed)
            {
                var length = OpenSsl.WritePoint(_group, _point, OpenSsl.Uncompressed, bytes, PointLength, _context);
                NativeCallException.ThrowUnless(length == PointLength, (long)length, "EC_POINT_point2oct");
            }
        }

        public readonly byte[]? ToPoint()
        {
            if (OpenSsl.IsInfinity(_group, _point) == 1)
                return null;
            var point = new byte[PointLength];
            Write(point);
            return point;
        }

        public readonly void Dispose()
        {
            OpenSsl.WipePoint(_point);
            OpenSsl.WipeContext(_context);
        }

        private static nint Number(SecretBytes scalar)
        {
            // BN_bin2bn skips leading zero bytes, and nonces that are known to have one give an ECDSA key away. So it reads 2^256 + scalar.
            using var padded = new SecretBytes(1 + ScalarLength);
            padded.Span[0] = 1;
            scalar.CopyTo(padded.Span[1..]);
            var number = NotNull(OpenSsl.NewNumber(), "BN_secure_new");
            nint read;
            fixed (byte* bytes = padded.Span)
                read = OpenSsl.ReadNumber(bytes, padded.Length, number);
            if (read == 0 || OpenSsl.KeepBits(number, 8 * ScalarLength) != 1)
            {
                OpenSsl.WipeNumber(number);
                throw new NativeCallException("BN_bin2bn", 0);
            }

            OpenSsl.SetFlags(number, OpenSsl.ConstantTime);
            return number;
        }
    }
}
