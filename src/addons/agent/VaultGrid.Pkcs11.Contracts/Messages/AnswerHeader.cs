using System.Buffers.Binary;

namespace VaultGrid.Pkcs11;

/// <summary>Begins an answer; the output follows it.</summary>
public readonly record struct AnswerHeader(ReturnValue Result, int OutputLength)
{
    public const int Length = 8;

    /// <summary>Room for the objects of 100,000 keys with their certificates.</summary>
    public const int MaximumOutput = 256 * 1024 * 1024;

    /// <summary>Returns false for a length beyond the limit, or a failure with output.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out AnswerHeader header)
    {
        header = default;
        if (bytes.Length != Length)
            return false;

        var result = (ReturnValue)BinaryPrimitives.ReadUInt32LittleEndian(bytes);
        var outputLength = BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]);
        if (outputLength > (result == ReturnValue.Ok ? MaximumOutput : 0))
            return false;

        header = new AnswerHeader(result, (int)outputLength);
        return true;
    }

    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, (uint)Result);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[4..], OutputLength);
    }
}
