using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace VaultGrid.Relay;

/// <summary>
/// Reads a request message into the JSON of REST. Unlike the generated parsers it refuses unknown and duplicate fields, as REST does, and
/// bounds lists: two bytes make an empty item.
/// </summary>
internal static class ProtobufReader
{
    public const int ItemsMax = 1024;

    public static Outcome<JsonObject> Read(byte[] message, MessageDescriptor type)
    {
        try
        {
            using var input = new CodedInputStream(message);
            return ReadFields(input, type);
        }
        catch (InvalidProtocolBufferException)
        {
            return Malformed(type, "it is cut off, or not Protocol Buffers");
        }
    }

    /// <summary>The value of a field that is left out; null where that means that it isn't set.</summary>
    public static JsonNode? DefaultOf(FieldDescriptor field) =>
        field switch
        {
            { IsRepeated: true } => new JsonArray(),
            { HasPresence: true } => null,
            { FieldType: FieldType.String } => JsonValue.Create(""),
            { FieldType: FieldType.Bytes } => JsonValue.Create(Hex.Encode([])),
            { FieldType: FieldType.Bool } => JsonValue.Create(false),
            _ => JsonValue.Create(0),
        };

    private static Outcome<JsonObject> ReadFields(CodedInputStream input, MessageDescriptor type)
    {
        var fields = new JsonObject();
        while (input.ReadTag() is not 0 and var tag)
        {
            var number = WireFormat.GetTagFieldNumber(tag);
            if (type.FindFieldByNumber(number) is not { } field || WireFormat.GetTagWireType(tag) != WireTypeOf(field))
                return Malformed(type, $"field {number} is unknown, or of another type than this relay's bridge.proto says");
            if (!ReadValue(input, field).Is(out var value, out var refusal))
                return refusal;
            if (field.IsRepeated)
            {
                var items = (fields[field.JsonName] ??= new JsonArray()).AsArray();
                if (items.Count == ItemsMax)
                    return new Refusal(RefusalCode.InputTooLarge, $"{type.Name}.{field.Name} has at most {ItemsMax} items");
                items.Add(value);
            }
            else if (!fields.TryAdd(field.JsonName, value))
            {
                return Malformed(type, $"the field '{field.Name}' stands twice");
            }
        }

        foreach (var field in type.Fields.InDeclarationOrder())
        {
            if (!fields.ContainsKey(field.JsonName) && DefaultOf(field) is { } value)
                fields.Add(field.JsonName, value);
        }

        return fields;
    }

    // No request message contains itself, so the recursion is as deep as bridge.proto.
    private static Outcome<JsonNode> ReadValue(CodedInputStream input, FieldDescriptor field) =>
        field.FieldType switch
        {
            FieldType.String => ReadText(input.ReadBytes(), field),
            FieldType.Bytes => JsonValue.Create(Hex.Encode(input.ReadBytes().Span)),
            FieldType.Bool => JsonValue.Create(input.ReadBool()),

            // Not cut to 32 bits: 2^32 + 1 must not name cluster 1.
            FieldType.UInt32 or FieldType.UInt64 => JsonValue.Create(input.ReadUInt64()),
            FieldType.Message => Read(input.ReadBytes().ToByteArray(), field.MessageType).Then<JsonNode>(nested => nested),
            _ => throw new UnreachableException($"Requests have no fields of type {field.FieldType}."),
        };

    private static Outcome<JsonNode> ReadText(ByteString text, FieldDescriptor field) =>
        Utf8.IsValid(text.Span)
            ? JsonValue.Create(text.ToStringUtf8())
            : Malformed(field.ContainingType, $"the field '{field.Name}' is not UTF-8");

    private static WireFormat.WireType WireTypeOf(FieldDescriptor field) =>
        field.FieldType is FieldType.String or FieldType.Bytes or FieldType.Message
            ? WireFormat.WireType.LengthDelimited
            : WireFormat.WireType.Varint;

    private static Refusal Malformed(MessageDescriptor type, string why) => new(RefusalCode.InputMalformed, $"invalid {type.Name}: {why}");
}
