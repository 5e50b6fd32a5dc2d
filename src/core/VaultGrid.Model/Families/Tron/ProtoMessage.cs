using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Tron;

/// <summary>
/// A message of Protocol Buffers in the one encoding that its encoders write: known fields in ascending order, the shortest numbers, and
/// no field with its default value. Nodes encode a transaction anew before they hash it, and of two values for a field they take the last.
/// </summary>
internal sealed class ProtoMessage
{
    private const int NumberType = 0,
        BytesType = 2;

    private readonly List<(int Field, long Number, byte[] Bytes)> _values = [];

    private ProtoMessage() { }

    /// <summary>What a field holds.</summary>
    internal enum Holds
    {
        /// <summary>A number that isn't negative.</summary>
        Number,

        /// <summary>Bytes, a text, or a message that isn't empty.</summary>
        Bytes,

        /// <summary>Any number of those.</summary>
        Several,
    }

    /// <summary>Reads a message that has no other fields than these.</summary>
    public static Outcome<ProtoMessage> Parse(ReadOnlySpan<byte> bytes, string what, params (int Field, Holds Holds)[] fields) =>
        Parse(bytes, what, fields, takesDefaults: false);

    /// <summary>
    /// The same inside a contract's parameter. Nodes hash those bytes as they came, so the zeros that some encoders write may stay.
    /// </summary>
    public static Outcome<ProtoMessage> ParseInner(ReadOnlySpan<byte> bytes, string what, params (int Field, Holds Holds)[] fields) =>
        Parse(bytes, what, fields, takesDefaults: true);

    /// <summary>A field with bytes, as it is encoded.</summary>
    public static byte[] Encode(int field, ReadOnlySpan<byte> bytes) =>
        [.. EncodeNumber((field << 3) | BytesType), .. EncodeNumber(bytes.Length), .. bytes];

    public long Number(int field) => _values.Find(value => value.Field == field).Number;

    public byte[] Bytes(int field) => All(field).FirstOrDefault([]);

    public IEnumerable<byte[]> All(int field) => _values.Where(value => value.Field == field).Select(value => value.Bytes);

    private static Outcome<ProtoMessage> Parse(ReadOnlySpan<byte> bytes, string what, (int Field, Holds Holds)[] fields, bool takesDefaults)
    {
        var (message, last) = (new ProtoMessage(), 0L);
        var reader = new WireReader(bytes);
        while (!reader.AtEnd && !reader.Failed)
        {
            var key = ReadNumber(ref reader);
            var (field, holds) = Array.Find(fields, known =>
                key == ((known.Field << 3) | (known.Holds == Holds.Number ? NumberType : BytesType))
            );
            if (field == 0)
                reader.Fail($"it has a field {key >> 3} that is not read here");
            if (field < last || (field == last && holds != Holds.Several))
                reader.Fail($"its field {field} is repeated or out of order, so that it doesn't encode back the same");
            var number = ReadNumber(ref reader);
            if (number == 0 && !takesDefaults)
                reader.Fail($"its field {field} is empty or zero, so that it doesn't encode back the same");
            message._values.Add((field, number, holds == Holds.Number ? [] : reader.Fixed((int)Math.Min(number, int.MaxValue)).ToArray()));
            last = field;
        }

        return reader.End(what, out var refusal, RefusalCode.TransactionMalformed) ? message : refusal;
    }

    // Seven bits to a byte, the lowest first. A negative number has a tenth byte.
    private static long ReadNumber(ref WireReader reader)
    {
        var number = 0L;
        for (var shift = 0; shift < 63; shift += 7)
        {
            var next = reader.U8();
            number |= (long)(next & 0x7F) << shift;
            if (next >= 0x80)
                continue;
            if (next == 0 && shift > 0)
                reader.Fail("a number is overlong, so that it doesn't encode back the same");
            return number;
        }

        reader.Fail("a number is negative");
        return 0;
    }

    private static IEnumerable<byte> EncodeNumber(int number)
    {
        for (; number >= 0x80; number >>= 7)
            yield return (byte)((number & 0x7F) | 0x80);
        yield return (byte)number;
    }
}
