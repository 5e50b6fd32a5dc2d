namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// A type of Solidity's ABI. Values are read in their canonical encoding alone: parts follow each other without gaps or overlaps, and
/// nothing stands in bytes that a value doesn't fill. Contracts read other encodings too, each in its own way, so nobody could say what
/// they would do.
/// </summary>
internal abstract class AbiType
{
    /// <summary>Bytes that a value takes among the others: itself, or where it begins.</summary>
    internal abstract int HeadLength { get; }

    /// <summary>True where the value stands behind the others and its place among them.</summary>
    internal abstract bool IsDynamic { get; }

    /// <summary>What stands word by word where a value's head is; null for the place of something dynamic.</summary>
    internal virtual IEnumerable<AbiWord?> Heads => [null];

    /// <summary>Reads a value from the beginning of the bytes; null where there is none in canonical form.</summary>
    /// <param name="data">The value and whatever follows.</param>
    /// <param name="length">How many bytes it took.</param>
    internal abstract AbiValue? Read(ReadOnlyMemory<byte> data, out int length);

    /// <summary>Reads a value as a contract without checks would; null where a place or a length leads outside of the bytes.</summary>
    /// <param name="data">The value and whatever follows.</param>
    /// <param name="budget">How many more values may be read. Parts may overlap, so the length of the bytes doesn't limit them.</param>
    internal abstract AbiValue? Guess(ReadOnlyMemory<byte> data, ref int budget);

    private static AbiValue[]? GuessAll(IReadOnlyList<AbiType> types, ReadOnlyMemory<byte> data, ref int budget)
    {
        budget -= types.Count;
        if (budget < 0)
            return null;

        var values = new AbiValue[types.Count];
        var head = data;
        for (var place = 0; place < values.Length; place++)
        {
            var type = types[place];
            var offset = type.IsDynamic ? Count(head) : 0;
            if (offset < 0 || offset > data.Length)
                return null;
            if (type.Guess(type.IsDynamic ? data[offset..] : head, ref budget) is not { } value)
                return null;
            head = head[Math.Min(head.Length, type.HeadLength)..];
            values[place] = value;
        }

        return values;
    }

    /// <summary>Reads values of these types one after the other: first their heads, then what is dynamic.</summary>
    private static AbiValue[]? ReadAll(IReadOnlyList<AbiType> types, ReadOnlyMemory<byte> data, out int length)
    {
        length = types.Sum(type => type.HeadLength);
        if (length > data.Length)
            return null;

        var values = new AbiValue[types.Count];
        var head = 0;
        for (var place = 0; place < values.Length; place++)
        {
            var type = types[place];
            if (type.IsDynamic && Count(data[head..]) != length)
                return null;
            if (type.Read(data[(type.IsDynamic ? length : head)..], out var used) is not { } value)
                return null;
            if (type.IsDynamic)
                length += used;
            head += type.HeadLength;
            values[place] = value;
        }

        return values;
    }

    // A length or a place. Larger ones lie outside any data.
    private static int Count(ReadOnlyMemory<byte> data) =>
        data.Length >= AbiWord.Length
        && UInt256.FromBigEndian(data.Span[..AbiWord.Length]).TryToUInt64(out var count)
        && count <= int.MaxValue - AbiWord.Length
            ? (int)count
            : -1;

    internal sealed class Word(AbiWord type) : AbiType
    {
        internal override int HeadLength => AbiWord.Length;

        internal override bool IsDynamic => false;

        internal override IEnumerable<AbiWord?> Heads => [type];

        internal override AbiValue? Read(ReadOnlyMemory<byte> data, out int length)
        {
            length = AbiWord.Length;
            return data.Length >= length && type.Holds(data.Span[..length]) ? new AbiValue.Word(data[..length], type) : null;
        }

        internal override AbiValue Guess(ReadOnlyMemory<byte> data, ref int budget) => new AbiValue.Word(type.Clean(data.Span), type);
    }

    internal sealed class Content(bool isText) : AbiType
    {
        internal override int HeadLength => AbiWord.Length;

        internal override bool IsDynamic => true;

        internal override AbiValue? Read(ReadOnlyMemory<byte> data, out int length)
        {
            length = 0;
            var count = Count(data);
            if (count < 0 || count > data.Length - AbiWord.Length)
                return null;
            var padded = (count + AbiWord.Length - 1) / AbiWord.Length * AbiWord.Length;
            length = AbiWord.Length + padded;
            if (length > data.Length || data.Span[(AbiWord.Length + count)..length].ContainsAnyExcept((byte)0))
                return null;
            return new AbiValue.Content(data.Slice(AbiWord.Length, count), isText);
        }

        internal override AbiValue? Guess(ReadOnlyMemory<byte> data, ref int budget) =>
            Count(data) is >= 0 and var count
                ? new AbiValue.Content(data.Slice(AbiWord.Length, Math.Min(count, data.Length - AbiWord.Length)), isText)
                : null;
    }

    internal sealed class Array(AbiType item) : AbiType
    {
        internal override int HeadLength => AbiWord.Length;

        internal override bool IsDynamic => true;

        internal override AbiValue? Read(ReadOnlyMemory<byte> data, out int length)
        {
            length = 0;
            var count = Count(data);
            if (count < 0 || count > (data.Length - AbiWord.Length) / item.HeadLength)
                return null;
            var values = ReadAll([.. Enumerable.Repeat(item, count)], data[AbiWord.Length..], out var used);
            length = AbiWord.Length + used;
            return values is null ? null : new AbiValue.List(values);
        }

        internal override AbiValue? Guess(ReadOnlyMemory<byte> data, ref int budget)
        {
            var count = Count(data);
            if (count < 0 || count > budget || count > (data.Length - AbiWord.Length) / item.HeadLength)
                return null;
            var values = GuessAll([.. Enumerable.Repeat(item, count)], data[AbiWord.Length..], ref budget);
            return values is null ? null : new AbiValue.List(values);
        }
    }

    internal sealed class Tuple(IReadOnlyList<AbiType> items, IReadOnlyList<string>? names) : AbiType
    {
        internal override int HeadLength { get; } = items.Any(item => item.IsDynamic) ? AbiWord.Length : items.Sum(item => item.HeadLength);

        internal override bool IsDynamic { get; } = items.Any(item => item.IsDynamic);

        /// <summary>Of its items, also where it is dynamic itself: of a function's arguments they stand at the beginning.</summary>
        internal override IEnumerable<AbiWord?> Heads => items.SelectMany(item => item.IsDynamic ? [null] : item.Heads);

        internal override AbiValue? Read(ReadOnlyMemory<byte> data, out int length) =>
            ReadAll(items, data, out length) is { } values ? new AbiValue.List(values, names) : null;

        internal override AbiValue? Guess(ReadOnlyMemory<byte> data, ref int budget) =>
            GuessAll(items, data, ref budget) is { } values ? new AbiValue.List(values, names) : null;
    }
}
