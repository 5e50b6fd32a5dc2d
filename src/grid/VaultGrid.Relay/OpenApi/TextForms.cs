using System.Text.Json.Serialization.Metadata;
using Microsoft.OpenApi;

namespace VaultGrid.Relay;

/// <summary>The forms of values that are strings in JSON, which the framework can't know.</summary>
internal static class TextForms
{
    public const string SomeHash = "0x2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824";

    private const string Uuid = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$";
    private const string SomeUuid = "0b5f3c1e-9a67-4c58-8e7f-1d2c3b4a5968";

    private static readonly Dictionary<Type, TextForm> Forms = new()
    {
        [typeof(ReadOnlyMemory<byte>)] = new("^0x([0-9a-f]{2})*$", "A byte string: lower-case hex with 0x.", "0x02f86b01"),
        [typeof(Hash256)] = new("^0x[0-9a-f]{64}$", "A hash of 32 bytes.", SomeHash),
        [typeof(ClusterId)] = new("^[1-9][0-9]*$", "A cluster's number.", "1"),
        [typeof(NodeId)] = new("^[1-9][0-9]*/[1-9][0-9]*$", "A node: cluster/node.", "1/2"),
        [typeof(KeyId)] = new("^[a-z][a-z0-9-]{0,63}$", "A key id.", "treasury"),
        [typeof(RequestId)] = new(Uuid, "A request id.", SomeUuid),
        [typeof(TrustId)] = new(Uuid, "A lineage's id.", SomeUuid),
        [typeof(DomainId)] = new(Uuid, "A Domain's id.", SomeUuid),
        [typeof(DateTimeOffset)] = new(TimeConverter.Pattern, "A time in RFC 3339. Answers are in UTC.", "2026-01-31T12:00:00Z"),
    };

    public static OpenApiSchema SchemaOf<T>()
    {
        var schema = new OpenApiSchema();
        Describe(schema, Forms[typeof(T)]);
        return schema;
    }

    public static void Describe(OpenApiSchema schema, JsonTypeInfo type)
    {
        if (Form(type.Type) is { } form)
            Describe(schema, form);
        if (type.Kind == JsonTypeInfoKind.Enumerable && type.ElementType is { } element && Form(element) is { } each)
        {
            var item = new OpenApiSchema();
            Describe(item, each);
            schema.Items = item;
        }
    }

    /// <summary>A form says what a value looks like; whether it may be null is its place's to say.</summary>
    public static void AllowNull(OpenApiDocument document)
    {
        foreach (var owner in document.Components?.Schemas?.Values ?? [])
        {
            foreach (var (name, member) in owner.Properties ?? new Dictionary<string, IOpenApiSchema>())
            {
                if (member is OpenApiSchema { Pattern: not null } own && owner.Required?.Contains(name) != true)
                    own.Type |= JsonSchemaType.Null;
            }
        }
    }

    private static void Describe(OpenApiSchema schema, TextForm form)
    {
        schema.Type = JsonSchemaType.String;
        schema.Pattern = form.Pattern;
        schema.Description ??= form.Description;
        schema.Examples = [form.Example];
    }

    private static TextForm? Form(Type nullable) => Forms.GetValueOrDefault(Nullable.GetUnderlyingType(nullable) ?? nullable);

    private sealed record TextForm(string Pattern, string Description, string Example);
}
