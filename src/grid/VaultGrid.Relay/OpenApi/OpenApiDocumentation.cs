using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace VaultGrid.Relay;

/// <summary>The OpenAPI document: the same for everyone who asks, whatever host it is asked from.</summary>
internal static class OpenApiDocumentation
{
    public static IServiceCollection AddVaultGridOpenApi(this IServiceCollection services)
    {
        // Schemas are derived from the web framework's own JSON options: they have to be ours.
        services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.TypeInfoResolverChain.Insert(0, VaultGridJson.Requests);
            foreach (var converter in VaultGridJson.Requests.Options.Converters)
                json.SerializerOptions.Converters.Add(converter);
            json.SerializerOptions.NumberHandling = System.Text.Json.Serialization.JsonNumberHandling.Strict;
        });
        return services.AddOpenApi("v1", options =>
        {
            options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            options.CreateSchemaReferenceId = type =>
                (Nullable.GetUnderlyingType(type.Type) ?? type.Type) == typeof(ReadOnlyMemory<byte>)
                    ? "Bytes"
                    : OpenApiOptions.CreateDefaultSchemaReferenceId(type);
            options.AddDocumentTransformer(
                (document, _, _) =>
                {
                    document.Info = new OpenApiInfo
                    {
                        Title = "VaultGrid",
                        Version = "v1",
                        Description =
                            "Byte strings are lower-case hex with 0x. Refusals are RFC 9457 problem details with a stable code. "
                            + "Answers may gain members, and their enums values.",
                    };
                    document.Servers = [];
                    TextForms.AllowNull(document);
                    PortableSchemas.Apply(document);
                    UnwrapDescriptions(document);
                    Examples.AddTo(document);
                    AddSecurity(document);
                    AddWebhook(document);
                    return Task.CompletedTask;
                }
            );
            options.AddSchemaTransformer(
                (schema, context, _) =>
                {
                    TextForms.Describe(schema, context.JsonTypeInfo);
                    ClosedSets.Describe(schema, context.JsonPropertyInfo);
                    return Task.CompletedTask;
                }
            );
        });
    }

    private static void AddSecurity(OpenApiDocument document)
    {
        const string Name = "clientCertificate";
        var scheme = new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.MutualTLS,
            Description =
                "A client's or a Trust operator's certificate of the grid's CAs, over TLS 1.3. Its holder's rights decide each call.",
        };
        document.AddComponent<IOpenApiSecurityScheme>(Name, scheme);
        document.Security = [new() { [new OpenApiSecuritySchemeReference(Name, document)] = [] }];
    }

    private static void AddWebhook(OpenApiDocument document)
    {
        var delivery = new OpenApiOperation
        {
            OperationId = "deliverEvent",
            Summary = "An event, signed by the Standard Webhooks specification. Delivery is at least once, in no order.",
            Security = [],
            Parameters =
            [
                Header("webhook-id", "The event's id, the same in each try."),
                Header("webhook-timestamp", "Seconds since 1970, new in each try."),
                Header("webhook-signature", "For each secret, `v1,` and the Base64 of the HMAC-SHA256 of `id.timestamp.body`."),
            ],
            RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Content = new Dictionary<string, IOpenApiMediaType>
                {
                    ["application/json"] = new OpenApiMediaType { Schema = new OpenApiSchemaReference(nameof(GridEvent), document) },
                },
            },
            Responses = new() { ["2XX"] = new OpenApiResponse { Description = "It arrived. After any other answer it is sent again." } },
        };
        document.Webhooks = new Dictionary<string, IOpenApiPathItem>
        {
            ["event"] = new OpenApiPathItem { Operations = new() { [HttpMethod.Post] = delivery } },
        };

        static OpenApiParameter Header(string name, string description) =>
            new()
            {
                Name = name,
                In = ParameterLocation.Header,
                Required = true,
                Description = description,
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            };
    }

    // Descriptions come from comments. Where a comment's lines break must not change the document.
    private static void UnwrapDescriptions(OpenApiDocument document)
    {
        var types = document.Components?.Schemas?.Values ?? [];
        var members = types.SelectMany(type => type.Properties?.Values ?? []).ToList();
        foreach (var schema in types.Concat(members).Concat(members.SelectMany(member => member.OneOf ?? [])))
        {
            if (schema.Description?.Split('\n', StringSplitOptions.TrimEntries) is { Length: > 1 } lines)
                schema.Description = string.Join(' ', lines);
        }
    }
}
