using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>
/// "Scalars of F" (Dkls/SPEC.md, "Notation"): three from each output, for up to <see cref="Batch"/> outputs at a time, in locked memory.
/// </summary>
internal sealed class Pads(LimbField field) : IDisposable
{
    /// <summary>Scalars of one output.</summary>
    public const int Width = 3;

    /// <summary>Outputs of one call. It divides the number of rows, and the buffers are small enough to share locked pages.</summary>
    public const int Batch = 16;

    private const int WideLength = 48;

    private readonly SecretBytes _output = new(Batch * Width * (field.IsNearRadix ? LimbScalar.Length : WideLength));
    private readonly SecretBytes _scalars = new(Batch * Width * LimbScalar.Length);

    /// <summary>The scalars of F(key, first + i, data_i) for i below <see cref="Batch"/>; valid until the next call.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<LimbScalar> Of(Hash256 key, int first, ReadOnlySpan<byte> data)
    {
        var output = _output.Span;
        var scalars = MemoryMarshal.Cast<byte, LimbScalar>(_scalars.Span);
        var length = output.Length / scalars.Length;
        KeyedShake.Expand(key, first, Batch, data, output);
        for (var i = 0; i < scalars.Length; i++)
        {
            var bytes = output.Slice(i * length, length);
            var low = LimbScalar.FromBigEndian(bytes[^LimbScalar.Length..]);
            scalars[i] = length == WideLength ? field.Reduce(High(bytes), low) : field.Reduce(low);
        }
        return scalars;
    }

    public void Dispose()
    {
        _output.Dispose();
        _scalars.Dispose();
    }

    private static LimbScalar High(ReadOnlySpan<byte> wide) =>
        new(BinaryPrimitives.ReadUInt64BigEndian(wide[8..]), BinaryPrimitives.ReadUInt64BigEndian(wide), 0, 0);
}
