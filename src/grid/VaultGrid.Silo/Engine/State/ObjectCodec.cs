using System.Runtime.CompilerServices;
using System.Text.Json;

namespace VaultGrid.Silo.Engine.State;

/// <summary>An annotated class or struct.</summary>
internal sealed class ObjectCodec : StateCodec
{
    public const string AliasKey = "$";

    // The only key that every release skips. An object with droppable members has no alias, so the key is free.
    private const string DroppableKey = AliasKey;

    private readonly Type _type;
    private readonly Lazy<Dictionary<string, (StateMember Member, StateCodec Codec)>> _members;
    private readonly Lazy<Written[]> _written;
    private readonly Lazy<Written[]> _droppable;
    private readonly bool _isConstructible;

    public ObjectCodec(Type type, StateCodecs codecs)
    {
        _type = type;
        _isConstructible = type.IsValueType || type.GetConstructor(Type.EmptyTypes) is not null;

        // Lazy, because a type may contain itself.
        _members = new(() =>
            StateMember
                .Of(type)
                .ToDictionary(member => member.Key, member => (member, codecs.For(member.Field.FieldType)), StringComparer.Ordinal)
        );
        _written = new(() => WrittenMembers(droppable: false));
        _droppable = new(() => WrittenMembers(droppable: true));
    }

    public void WriteMembers(Utf8JsonWriter writer, object value) => WriteEach(writer, value, _written.Value);

    protected override void Write(Utf8JsonWriter writer, object value)
    {
        writer.WriteStartObject();
        WriteMembers(writer, value);
        if (_droppable.Value.Any(member => member.Get(value) is not null))
        {
            writer.WriteStartObject(DroppableKey);
            WriteEach(writer, value, _droppable.Value);
            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }

    protected override object Read(JsonElement element)
    {
        var value = _isConstructible ? Activator.CreateInstance(_type)! : RuntimeHelpers.GetUninitializedObject(_type);
        foreach (var property in element.EnumerateObject())
        {
            if (property.NameEquals(DroppableKey))
            {
                ReadDroppable(property.Value, value);
                continue;
            }

            if (!_members.Value.TryGetValue(property.Name, out var known))
            {
                throw new StateFormatException($"{_type.Name} has no member '{property.Name}': the state was written by a newer program.");
            }

            known.Member.Field.SetValue(value, known.Codec.ReadNullable(property.Value));
        }

        return value;
    }

    private static void WriteEach(Utf8JsonWriter writer, object value, Written[] members)
    {
        foreach (var member in members)
        {
            var held = member.Get(value);
            if (held is null && member.OmitsNull)
            {
                continue;
            }

            writer.WritePropertyName(member.Name);
            member.Codec.WriteNullable(writer, held);
        }
    }

    private Written[] WrittenMembers(bool droppable) =>
        [
            .. from known in _members.Value.Values
            let member = known.Member
            where member.IsDroppable == droppable
            select new Written(JsonEncodedText.Encode(member.Key), member.Field.GetValue, known.Codec, member.OmitsNull || droppable),
        ];

    // The element is an alias, or an object of droppable members. Those of a later release are skipped.
    private void ReadDroppable(JsonElement element, object value)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            return;
        }

        foreach (var property in element.EnumerateObject())
        {
            if (_members.Value.TryGetValue(property.Name, out var known) && known.Member.IsDroppable)
            {
                known.Member.Field.SetValue(value, known.Codec.ReadNullable(property.Value));
            }
        }
    }

    private readonly record struct Written(JsonEncodedText Name, Func<object, object?> Get, StateCodec Codec, bool OmitsNull);
}
