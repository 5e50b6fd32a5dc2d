using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto.Groups;

/// <summary>NIST P-256 of OpenSSL (<see cref="P256Curve"/>). Points are kept uncompressed, and encoded compressed (SEC 1, 2.3.3).</summary>
internal sealed class P256Group : PrimeGroup
{
    private const int YAt = 1 + P256Curve.ScalarLength;

    // The field's prime (SP 800-186, 3.2.1.3).
    private readonly ScalarField _coordinates = new(
        Convert.FromHexString("ffffffff00000001000000000000000000000000ffffffffffffffffffffffff"),
        littleEndian: false
    );

    private P256Group()
        : base("P-256", P256Curve.CompressedLength, P256Curve.Order, littleEndian: false) { }

    public static P256Group Instance { get; } = new();

    internal override byte[] GeneratorPoint() => MultiplyGeneratorVarTime(One.Bytes)!;

    internal override byte[]? DecodePoint(ReadOnlySpan<byte> encoded) => P256Curve.Decompress(encoded);

    internal override byte[] Encode(byte[] point) => [(byte)(OpenSsl.Compressed | (point[^1] & 1)), .. point.AsSpan(1..YAt)];

    internal override byte[]? SumPoints(IReadOnlyList<byte[]> points) => P256Curve.Sum(points);

    internal override byte[] NegatePoint(byte[] point)
    {
        var negated = point.AsSpan().ToArray();
        _coordinates.Subtract(negated.AsSpan(YAt), Zero.Bytes, point.AsSpan(YAt));
        return negated;
    }

    internal override byte[]? MultiplyGenerator(SecretBytes scalar) => P256Curve.TimesGenerator(scalar);

    internal override byte[]? MultiplyPoint(byte[] point, SecretBytes scalar) => P256Curve.Product(scalar, point);

    // OpenSSL has no faster way for public numbers.
    internal override byte[]? MultiplyGeneratorVarTime(ReadOnlySpan<byte> scalar)
    {
        using var copy = SecretBytes.Take(scalar.ToArray());
        return MultiplyGenerator(copy);
    }

    internal override byte[]? MultiplyPointVarTime(byte[] point, ReadOnlySpan<byte> scalar)
    {
        using var copy = SecretBytes.Take(scalar.ToArray());
        return MultiplyPoint(point, copy);
    }
}
