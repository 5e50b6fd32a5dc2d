using Microsoft.OpenApi;

namespace VaultGrid.Relay;

/// <summary>Rewrites the framework's schemas where generators of clients misread them.</summary>
internal static class PortableSchemas
{
    public static void Apply(OpenApiDocument document)
    {
        foreach (var owner in document.Components?.Schemas?.Values ?? [])
        {
            foreach (var (name, member) in owner.Properties?.ToList() ?? [])
            {
                // Of "null or this", Kiota makes a class that loses a string. An answer leaves an optional member out instead.
                if (member.OneOf is [{ Type: JsonSchemaType.Null }, var value] && owner.Required?.Contains(name) != true)
                    owner.Properties![name] = value;

                // A format that generators don't know gets 32 bits.
                if (member is OpenApiSchema { Format: "uint32" or "uint64" } unsigned)
                    unsigned.Format = "int64";
            }
        }
    }
}
