namespace VaultGrid.Crypto.Ethereum;

/// <summary>A type whose values fill one word of 32 bytes: which words are values of it, and how people write them.</summary>
internal sealed record AbiWord
{
    internal const int Length = 32;

    private readonly Kind _kind;
    private readonly int _size;

    private AbiWord(Kind kind, int size) => (_kind, _size) = (kind, size);

    private enum Kind
    {
        Unsigned,
        Signed,
        Address,
        Bool,
        Bytes,
    }

    /// <summary>An address.</summary>
    internal static AbiWord Address { get; } = new(Kind.Address, EthereumAddress.Size);

    /// <summary>A truth value.</summary>
    internal static AbiWord Bool { get; } = new(Kind.Bool, 1);

    internal bool IsSigned => _kind == Kind.Signed;

    internal bool IsNumber => _kind is Kind.Signed or Kind.Unsigned;

    /// <summary>How many of the 32 bytes a value has.</summary>
    internal int Size => _size;

    /// <summary>
    /// The type of that name, or null: <c>address, bool, uint8</c> … <c>uint256, int8</c> … <c>int256, bytes1</c> … <c>bytes32</c>.
    /// </summary>
    internal static AbiWord? Of(string name) =>
        name switch
        {
            "address" => Address,
            "bool" => Bool,
            _ when name.StartsWith("uint", StringComparison.Ordinal) && Suffix(name[4..], 256) is { } bits && bits % 8 == 0 => new(
                Kind.Unsigned,
                bits / 8
            ),
            _ when name.StartsWith("int", StringComparison.Ordinal) && Suffix(name[3..], 256) is { } bits && bits % 8 == 0 => new(
                Kind.Signed,
                bits / 8
            ),
            _ when name.StartsWith("bytes", StringComparison.Ordinal) && Suffix(name[5..], 32) is { } length => new(Kind.Bytes, length),
            _ => null,
        };

    /// <summary>True where the word encodes a value of this type: nothing stands in the bytes beside it.</summary>
    internal bool Holds(ReadOnlySpan<byte> word) =>
        _kind switch
        {
            Kind.Bytes => !word[_size..].ContainsAnyExcept((byte)0),
            Kind.Bool => !word[..^1].ContainsAnyExcept((byte)0) && word[^1] <= 1,
            Kind.Signed => !word[..^_size].ContainsAnyExcept(IsNegative(word) ? (byte)0xFF : (byte)0)
                && (word[^_size] & 0x80) == (word[0] & 0x80),
            _ => !word[..^_size].ContainsAnyExcept((byte)0),
        };

    /// <summary>The first word as a contract without checks reads it: padding is ignored, and missing bytes are zeros.</summary>
    internal byte[] Clean(ReadOnlySpan<byte> data)
    {
        var word = new byte[Length];
        data[..Math.Min(data.Length, Length)].CopyTo(word);
        if (_kind == Kind.Bool)
            word[^1] = word.AsSpan().ContainsAnyExcept((byte)0) ? (byte)1 : (byte)0;

        var padding = _kind == Kind.Bytes ? word.AsSpan(_size) : word.AsSpan(0, Length - _size);
        padding.Fill(IsSigned && IsNegative(word.AsSpan(Length - _size)) ? (byte)0xFF : (byte)0);
        return word;
    }

    /// <summary>A value as people write it.</summary>
    internal string Show(ReadOnlySpan<byte> word)
    {
        switch (_kind)
        {
            case Kind.Address:
                return new EthereumAddress(word[^_size..]).ToString();
            case Kind.Bool:
                return word[^1] == 0 ? "false" : "true";
            case Kind.Bytes:
                return Hex.Encode(word[.._size]);
            case Kind.Signed when IsNegative(word):
                Span<byte> magnitude = stackalloc byte[Length];
                word.CopyTo(magnitude);
                Negate(magnitude);
                return $"-{UInt256.FromBigEndian(magnitude)}";
            default:
                return UInt256.FromBigEndian(word).ToString();
        }
    }

    /// <summary>Turns a number into its negative: two's complement.</summary>
    internal static void Negate(Span<byte> word)
    {
        var carry = 1;
        for (var i = word.Length - 1; i >= 0; i--)
        {
            carry += (byte)~word[i];
            word[i] = (byte)carry;
            carry >>= 8;
        }
    }

    private static bool IsNegative(ReadOnlySpan<byte> word) => (word[0] & 0x80) != 0;

    private static int? Suffix(string digits, int largest) =>
        digits.Length is 1 or 2 or 3
        && digits[0] != '0'
        && int.TryParse(digits, System.Globalization.NumberStyles.None, null, out var number)
        && number <= largest
            ? number
            : null;
}
