using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace VaultGrid.Crypto;

/// <summary>
/// F(key, n, data) = SHAKE128(key ‖ n as 2 bytes, big-endian ‖ data) (FIPS 202), for inputs and outputs that take one permutation. Many
/// are computed four at a time where the processor has vectors of 256 bits. The time depends on the lengths only.
/// </summary>
internal static class KeyedShake
{
    /// <summary>The rate of SHAKE128: the most bytes of one output.</summary>
    public const int Rate = 168;

    private const int Word = sizeof(ulong);
    private const int DataOffset = Hash256.Length + sizeof(ushort);

    // Three states of four lanes, a block, and the registers that a round spills.
    private const int StackDepth = 8 * 1024;

    /// <summary>Computes F(key, first + i, data_i) for i below <paramref name="count"/>.</summary>
    /// <param name="key">The key of all.</param>
    /// <param name="first">The first n; the last is below 2^16.</param>
    /// <param name="count">How many.</param>
    /// <param name="data">The data of all, of one length, one after the other; may be empty.</param>
    /// <param name="output">Gets the outputs, of one length, one after the other.</param>
    public static void Expand(Hash256 key, int first, int count, ReadOnlySpan<byte> data, Span<byte> output) =>
        Expand(key, first, count, data, output, Vector256.IsHardwareAccelerated && count > 1);

    /// <summary>The same on a given path, so that tests reach both.</summary>
    internal static void Expand(Hash256 key, int first, int count, ReadOnlySpan<byte> data, Span<byte> output, bool onVectors)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        ArgumentOutOfRangeException.ThrowIfNegative(first);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(first, ushort.MaxValue + 1 - count);
        if (data.Length % count != 0 || data.Length / count >= Rate - DataOffset)
            throw new ArgumentException($"Expected {count} inputs of one length, below {Rate - DataOffset} bytes.", nameof(data));
        if (output.Length % count != 0 || output.Length / count > Rate)
            throw new ArgumentException($"Expected room for {count} outputs of one length, at most {Rate} bytes.", nameof(output));
        if (onVectors)
            Expand<Vector256<ulong>, FourKeccakLanes>(key, first, count, data, output);
        else
            Expand<ulong, OneKeccakLane>(key, first, count, data, output);
        StackResidue.Wipe(StackDepth);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void Expand<TLane, T>(Hash256 key, int first, int count, ReadOnlySpan<byte> data, Span<byte> output)
        where TLane : unmanaged
        where T : struct, IKeccakLanes<TLane>
    {
        var (dataLength, outputLength) = (data.Length / count, output.Length / count);
        var width = Unsafe.SizeOf<TLane>() / Word;
        Span<TLane> state = stackalloc TLane[KeccakPermutation.Lanes];
        Span<TLane> scratch = stackalloc TLane[KeccakPermutation.Lanes];
        Span<TLane> common = stackalloc TLane[KeccakPermutation.Lanes];
        Span<byte> block = stackalloc byte[Rate];

        // All inputs share the key, the suffix 1111 of SHAKE and pad10*1. Only the lanes with n and the data differ.
        block.Clear();
        key.CopyTo(block);
        block[DataOffset + dataLength] = 0x1F;
        block[^1] |= 0x80;
        common.Clear();
        for (var lane = 0; lane < Rate / Word; lane++)
            common[lane] = T.Broadcast(BinaryPrimitives.ReadUInt64LittleEndian(block[(lane * Word)..]));

        // Lane l of state s is words[l·width + s].
        var words = MemoryMarshal.Cast<TLane, ulong>(state);
        for (var done = 0; done < count; done += width)
        {
            var states = Math.Min(width, count - done);
            common.CopyTo(state);
            for (var s = 0; s < states; s++)
            {
                BinaryPrimitives.WriteUInt16BigEndian(block[Hash256.Length..], (ushort)(first + done + s));
                data.Slice((done + s) * dataLength, dataLength).CopyTo(block[DataOffset..]);
                for (var lane = Hash256.Length / Word; lane * Word < DataOffset + dataLength; lane++)
                    words[(lane * width) + s] = BinaryPrimitives.ReadUInt64LittleEndian(block[(lane * Word)..]);
            }

            KeccakPermutation.Apply<TLane, T>(state, scratch);
            var outputs = output.Slice(done * outputLength, states * outputLength);
            var squeezed = Avx2.IsSupported && states == 4 ? SqueezeFours(words, outputs) : 0;
            for (var s = 0; s < states; s++)
                Squeeze(words[((squeezed * width) + s)..], width, outputs.Slice(s * outputLength, outputLength)[(squeezed * Word)..]);
        }
    }

    // Four lanes of four states at a time, transposed. Answers how many lanes of each state it has written.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int SqueezeFours(ReadOnlySpan<ulong> words, Span<byte> outputs)
    {
        var lanes = MemoryMarshal.Cast<ulong, Vector256<ulong>>(words);
        var (length, lane) = (outputs.Length / 4, 0);
        for (; (lane + 4) * Word <= length; lane += 4)
        {
            var (even, odd) = (Avx2.UnpackLow(lanes[lane], lanes[lane + 1]), Avx2.UnpackHigh(lanes[lane], lanes[lane + 1]));
            var (nextEven, nextOdd) = (Avx2.UnpackLow(lanes[lane + 2], lanes[lane + 3]), Avx2.UnpackHigh(lanes[lane + 2], lanes[lane + 3]));
            var to = outputs[(lane * Word)..];
            Avx2.Permute2x128(even, nextEven, 0x20).AsByte().CopyTo(to);
            Avx2.Permute2x128(odd, nextOdd, 0x20).AsByte().CopyTo(to[length..]);
            Avx2.Permute2x128(even, nextEven, 0x31).AsByte().CopyTo(to[(2 * length)..]);
            Avx2.Permute2x128(odd, nextOdd, 0x31).AsByte().CopyTo(to[(3 * length)..]);
        }

        return lane;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Squeeze(ReadOnlySpan<ulong> words, int width, Span<byte> output)
    {
        var at = 0;
        for (; output.Length >= Word; output = output[Word..], at += width)
            BinaryPrimitives.WriteUInt64LittleEndian(output, words[at]);
        for (var i = 0; i < output.Length; i++)
            output[i] = (byte)(words[at] >> (8 * i));
    }
}
