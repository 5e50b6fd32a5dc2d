using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;

namespace VaultGrid.Relay;

/// <summary>
/// Copies an answer into its message of bridge.proto. Each field takes the member that REST gives the same name; <c>GrpcContractTests</c>
/// keeps the two alike.
/// </summary>
internal static class ProtobufWriter
{
    public static IMessage Write(object answer, JsonTypeInfo type, MessageDescriptor descriptor)
    {
        var message = descriptor.Parser.ParseFrom(ByteString.Empty);
        foreach (var member in type.Properties)
        {
            if (FieldOf(descriptor, member.Name) is not { } field || member.Get!(answer) is not { } value)
                continue;
            if (!field.IsRepeated)
            {
                field.Accessor.SetValue(message, Convert(value, field, type.Options));
                continue;
            }

            var items = (IList)field.Accessor.GetValue(message);
            foreach (var item in (IEnumerable)value)
                items.Add(Convert(item, field, type.Options));
        }

        return message;
    }

    private static FieldDescriptor? FieldOf(MessageDescriptor descriptor, string member) =>
        descriptor.Fields.InDeclarationOrder().FirstOrDefault(field => field.JsonName == member);

    private static object Convert(object value, FieldDescriptor field, JsonSerializerOptions options) =>
        (value, field.FieldType) switch
        {
            (ReadOnlyMemory<byte> bytes, _) => UnsafeByteOperations.UnsafeWrap(bytes),
            (Hash256 hash, _) => ByteString.CopyFrom(hash.AsSpan()),
            (ClusterId cluster, _) => cluster.Number,
            (DateTimeOffset time, _) => Timestamp.FromDateTimeOffset(time),
            (_, FieldType.String) => value.ToString()!,
            (_, FieldType.Message) => Write(value, options.GetTypeInfo(value.GetType()), field.MessageType),
            _ => value,
        };
}
