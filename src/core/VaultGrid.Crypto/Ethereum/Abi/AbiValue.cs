using System.Text;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// A value as contracts know it: an argument of a call, or a member of typed data (EIP-712). Its type was checked when it was read.
/// </summary>
public abstract class AbiValue
{
    private AbiValue() { }

    /// <summary>The value of a number that isn't negative.</summary>
    /// <exception cref="InvalidOperationException">It is no single word.</exception>
    public UInt256 Number => UInt256.FromBigEndian(OneWord.Span);

    /// <summary>The value of an address.</summary>
    /// <exception cref="InvalidOperationException">It is no single word.</exception>
    public EthereumAddress Address => new(OneWord.Span[^EthereumAddress.Size..]);

    /// <summary>The value of a truth value.</summary>
    /// <exception cref="InvalidOperationException">It is no single word.</exception>
    public bool IsTrue => !Number.IsZero;

    /// <summary>The bytes of <c>bytes</c>, or of a text in UTF-8.</summary>
    /// <exception cref="InvalidOperationException">It is something else.</exception>
    public ReadOnlyMemory<byte> Bytes => this is Content content ? content.Value : throw Other();

    /// <summary>The items of an array, the members of a struct.</summary>
    /// <exception cref="InvalidOperationException">It is something else.</exception>
    public IReadOnlyList<AbiValue> Items => this is List list ? list.Values : throw Other();

    /// <summary>An item of an array, a member of a struct.</summary>
    public AbiValue this[int place] => Items[place];

    private ReadOnlyMemory<byte> OneWord => this is Word word ? word.Value : throw Other();

    private static InvalidOperationException Other() => new("The value is of another type.");

    /// <summary>One word of 32 bytes, as it is encoded.</summary>
    public sealed class Word : AbiValue
    {
        private readonly AbiWord _kind;

        internal Word(ReadOnlyMemory<byte> value, AbiWord kind) => (Value, _kind) = (value, kind);

        /// <summary>The 32 bytes.</summary>
        public ReadOnlyMemory<byte> Value { get; }

        /// <summary>The value as people write it.</summary>
        public override string ToString() => _kind.Show(Value.Span);
    }

    /// <summary>Bytes or text of any length.</summary>
    public sealed class Content : AbiValue
    {
        internal Content(ReadOnlyMemory<byte> value, bool isText) => (Value, IsText) = (value, isText);

        /// <summary>The bytes; text is in UTF-8.</summary>
        public ReadOnlyMemory<byte> Value { get; }

        /// <summary>True for a text.</summary>
        public bool IsText { get; }

        /// <summary>Bytes in hex, text in ASCII with everything else escaped.</summary>
        public override string ToString() => IsText ? AsciiText.Escape(Encoding.UTF8.GetString(Value.Span)) : Hex.Encode(Value.Span);
    }

    /// <summary>An array, a tuple or a struct.</summary>
    public sealed class List : AbiValue
    {
        internal List(IReadOnlyList<AbiValue> values, IReadOnlyList<string>? names = null) => (Values, Names) = (values, names);

        /// <summary>The values, in order.</summary>
        public IReadOnlyList<AbiValue> Values { get; }

        /// <summary>What a struct calls them; null for an array.</summary>
        public IReadOnlyList<string>? Names { get; }

        /// <summary>How many there are.</summary>
        public override string ToString() => $"{Values.Count} values";
    }
}
