using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace VaultGrid.Crypto.Groups;

/// <summary>
/// <see cref="LimbField"/> on encoded numbers, for secrets: 32 bytes in the byte order of their group. Every operation wipes the stack
/// that it used.
/// </summary>
/// <remarks>
/// One implementation serves every group (libsecp256k1 exports neither reduction nor inversion, libsodium has one modulus), and the tests
/// compare it with both libraries.
/// </remarks>
/// <param name="modulus">32 bytes, big-endian: an odd prime.</param>
/// <param name="littleEndian">The byte order of the group's scalars.</param>
internal sealed class ScalarField(ReadOnlySpan<byte> modulus, bool littleEndian)
{
    /// <summary>Bytes of a number.</summary>
    public const int Length = LimbScalar.Length;

    // Four frames with a dozen numbers each, and as much again to spare.
    private const int StackDepth = 4096;

    private enum Operation
    {
        Add,
        Subtract,
        Multiply,
        Invert,
        Reduce,
    }

    /// <summary>The same field on limbs.</summary>
    public LimbField Limbs { get; } = new(modulus);

    /// <summary>result = a + b.</summary>
    public void Add(Span<byte> result, ReadOnlySpan<byte> a, ReadOnlySpan<byte> b) => Apply(result, a, b, Operation.Add);

    /// <summary>result = a − b.</summary>
    public void Subtract(Span<byte> result, ReadOnlySpan<byte> a, ReadOnlySpan<byte> b) => Apply(result, a, b, Operation.Subtract);

    /// <summary>result = a · b.</summary>
    public void Multiply(Span<byte> result, ReadOnlySpan<byte> a, ReadOnlySpan<byte> b) => Apply(result, a, b, Operation.Multiply);

    /// <summary>result = the inverse of a; 0 for 0.</summary>
    public void Invert(Span<byte> result, ReadOnlySpan<byte> a) => Apply(result, a, a, Operation.Invert);

    /// <summary>result = wide mod m.</summary>
    /// <param name="result">32 bytes.</param>
    /// <param name="wide">At most 64 bytes, in the field's byte order.</param>
    public void Reduce(Span<byte> result, ReadOnlySpan<byte> wide)
    {
        if (wide.Length > 2 * Length)
            throw new ArgumentException($"At most {2 * Length} bytes are reduced, not {wide.Length}.", nameof(wide));
        Span<byte> padded = stackalloc byte[2 * Length];
        padded.Clear();
        wide.CopyTo(littleEndian ? padded : padded[^wide.Length..]);
        var high = littleEndian ? padded[Length..] : padded[..Length];
        var low = littleEndian ? padded[..Length] : padded[Length..];
        Apply(result, high, low, Operation.Reduce);
        CryptographicOperations.ZeroMemory(padded);
    }

    /// <summary>True if the number is below the modulus; the time does not depend on it.</summary>
    public bool IsReduced(ReadOnlySpan<byte> number)
    {
        var isReduced = Compare(number);
        StackResidue.Wipe(StackDepth);
        return isReduced;
    }

    /// <summary>Writes a small number.</summary>
    public void Write(Span<byte> result, ulong number) => Store(result, Limbs.Reduce(new(number, 0, 0, 0)));

    private void Apply(Span<byte> result, ReadOnlySpan<byte> a, ReadOnlySpan<byte> b, Operation operation)
    {
        Compute(result, a, b, operation);
        StackResidue.Wipe(StackDepth);
    }

    // Compute and Compare have frames of their own, so that the numbers lie below the caller that wipes.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Compute(Span<byte> result, ReadOnlySpan<byte> a, ReadOnlySpan<byte> b, Operation operation)
    {
        var (x, y) = (Load(a), Load(b));
        var number = operation switch
        {
            Operation.Add => Limbs.Add(x, y),
            Operation.Subtract => Limbs.Subtract(x, y),
            Operation.Multiply => Limbs.Multiply(x, y),
            Operation.Invert => Limbs.Invert(x),
            Operation.Reduce => Limbs.Reduce(x, y),
            _ => throw new ArgumentOutOfRangeException(nameof(operation), operation, "Not an operation."),
        };
        Store(result, number);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool Compare(ReadOnlySpan<byte> number) => Limbs.IsReduced(Load(number));

    private LimbScalar Load(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != Length)
            throw new ArgumentException($"A scalar has {Length} bytes, not {bytes.Length}.", nameof(bytes));
        return littleEndian ? LimbScalar.FromLittleEndian(bytes) : LimbScalar.FromBigEndian(bytes);
    }

    private void Store(Span<byte> bytes, in LimbScalar number)
    {
        if (littleEndian)
            number.WriteLittleEndian(bytes);
        else
            number.WriteBigEndian(bytes);
    }
}
