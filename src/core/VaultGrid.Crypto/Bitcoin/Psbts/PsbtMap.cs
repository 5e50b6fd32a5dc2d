using System.Buffers.Binary;
using System.Collections.Immutable;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>One field: a type, what else its key says, and a value.</summary>
/// <param name="Type">The type, from the key's start.</param>
/// <param name="Key">The whole key.</param>
/// <param name="Detail">The key behind the type.</param>
/// <param name="Value">The value.</param>
internal readonly record struct PsbtField(ulong Type, ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> Detail, ReadOnlyMemory<byte> Value);

/// <summary>
/// The fields of a PSBT's top, of an input or of an output, in the order in which they came. What nobody here knows stays as it is.
/// </summary>
internal sealed class PsbtMap
{
    private readonly ImmutableArray<PsbtField> _fields;

    private PsbtMap(ImmutableArray<PsbtField> fields) => _fields = fields;

    /// <summary>Reads fields up to the zero byte that ends them; a key that stands twice is a fault.</summary>
    public static PsbtMap From(ref BitcoinReader reader)
    {
        var (fields, keys) = (ImmutableArray.CreateBuilder<PsbtField>(), new HashSet<ReadOnlyMemory<byte>>(KeyComparer.Instance));
        while (reader.Bytes() is { IsEmpty: false } key)
        {
            var type = new BitcoinReader(key);
            fields.Add(new PsbtField(type.CompactSize(), key, type.Take(type.Left), reader.Bytes()));
            if (type.Fault is not null)
                reader.Fail("a field's type is written longer than it needs to be");
            if (!keys.Add(key))
                reader.Fail($"the field {Hex.Encode(key.Span)} stands twice");
        }

        return new PsbtMap(fields.ToImmutable());
    }

    /// <summary>
    /// What is wrong with the form of a field that is known, or with its being there in this version; null where nothing is.
    /// </summary>
    public string? Fault(IReadOnlyDictionary<ulong, PsbtRule> rules, uint version)
    {
        foreach (var field in _fields)
        {
            if (!rules.TryGetValue(field.Type, out var rule))
                continue;
            if (rule.Version is { } only && only != version)
            {
                // Older programs may have meant something else by the type: a key of another form is none that is known.
                if (rule.Key(field.Detail))
                    return $"{rule.Name} has no place in version {version}";
            }
            else if (!rule.Key(field.Detail) || !rule.Value(field.Value))
            {
                return $"{rule.Name} is malformed";
            }
        }

        return null;
    }

    public IEnumerable<PsbtField> All(byte type) => _fields.Where(field => field.Type == type);

    public ReadOnlyMemory<byte>? Find(byte type)
    {
        foreach (var field in _fields)
            if (field.Type == type)
                return field.Value;
        return null;
    }

    public uint? Number(byte type) => Find(type) is { } value ? BinaryPrimitives.ReadUInt32LittleEndian(value.Span) : null;

    public Hash256? Hash(byte type) => Find(type) is { } value ? new Hash256(value.Span) : null;

    /// <summary>These fields and one more, behind those of its type; a field with the same key is replaced.</summary>
    public PsbtMap With(byte type, ReadOnlySpan<byte> detail, ReadOnlyMemory<byte> value)
    {
        byte[] key = [type, .. detail];
        return With(new PsbtField(type, key, key.AsMemory(1), value));
    }

    /// <summary>These fields less some types.</summary>
    public PsbtMap Without(Func<ulong, bool> types) => new([.. _fields.Where(field => !types(field.Type))]);

    /// <summary>These fields and those of another map that aren't here.</summary>
    public PsbtMap Joined(PsbtMap other)
    {
        var keys = new HashSet<ReadOnlyMemory<byte>>(_fields.Select(field => field.Key), KeyComparer.Instance);
        return other._fields.Where(field => !keys.Contains(field.Key)).Aggregate(this, (map, field) => map.With(field));
    }

    public void Write(BitcoinWriter writer)
    {
        foreach (var field in _fields)
            writer.Bytes(field.Key.Span).Bytes(field.Value.Span);
        writer.U8(0);
    }

    private PsbtMap With(PsbtField added)
    {
        for (var i = 0; i < _fields.Length; i++)
            if (PublicBytes.Equal(_fields[i].Key.Span, added.Key.Span))
                return new PsbtMap(_fields.SetItem(i, added));

        var place = _fields.Length;
        while (place > 0 && _fields[place - 1].Type > added.Type)
            place--;
        return new PsbtMap(_fields.Insert(place, added));
    }

    private sealed class KeyComparer : IEqualityComparer<ReadOnlyMemory<byte>>
    {
        public static readonly KeyComparer Instance = new();

        public bool Equals(ReadOnlyMemory<byte> x, ReadOnlyMemory<byte> y) => PublicBytes.Equal(x.Span, y.Span);

        public int GetHashCode(ReadOnlyMemory<byte> key)
        {
            var hash = new HashCode();
            hash.AddBytes(key.Span);
            return hash.ToHashCode();
        }
    }
}
