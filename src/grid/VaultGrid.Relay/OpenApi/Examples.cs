using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace VaultGrid.Relay;

/// <summary>Gives each body and each answer an example. It is made of the schema, so that a new operation has one too.</summary>
internal sealed class Examples(IDictionary<string, IOpenApiSchema> components)
{
    private const string Address = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
    private const string Cursor = "17-9f2c4e0a1b3d5";

    // By a member's name, or by its schema's too. An optional member is shown only if it is named with its schema.
    private static readonly Dictionary<string, string?> Texts = new()
    {
        ["account"] = "treasury",
        ["name"] = "treasury",
        ["chain"] = "eip155:1",
        ["id"] = "WD-1001",
        ["to"] = Address,
        ["address"] = Address,
        ["amount"] = "1.5",
        ["available"] = "1.5",
        ["asset"] = "USDC",
        ["coin"] = "ETH",
        ["fee"] = "0.0004",
        ["maxFee"] = "0.0005",
        ["feeCeiling"] = "0.002",
        ["purpose"] = "hosting, January",
        ["path"] = "m/44'/60'/0'/0/0",
        ["caller"] = "vaultgrid://client/payouts",
        ["reference"] = "customer-17",
        ["references"] = "customer-17",
        ["hash"] = TextForms.SomeHash,
        ["blockHash"] = TextForms.SomeHash,
        ["cursor"] = Cursor,
        ["url"] = "https://backend.example/hooks/vaultgrid",
        ["effects"] = $"pays 1.5 USDC to {Address}",
        ["owner"] = "vaultgrid://client/payouts",
        ["customer"] = "acme",
        ["warnings"] = $"{Address} is not in the address book",
        ["AccountOpening.cluster"] = null,
        ["AccountOpening.keyId"] = null,
        ["BatchOrder.id"] = "payouts-17",
        ["BatchStatus.id"] = "payouts-17",
        ["DepositStatus.id"] = "5d41402abc4b2a76b9719d911017c592",
        ["DepositStatus.position"] = "0",
        ["DepositStatus.reference"] = null,
        ["EventData.deposit"] = null,
        ["EventData.expiry"] = null,
        ["EventPage.next"] = Cursor,
        ["ExpiryStatus.kind"] = "certificate",
        ["ExpiryStatus.remedy"] = "it is renewed: its holder fetches the new one with 'vaultgrid grid certificate'",
        ["ExpiryStatus.stage"] = "soon",
        ["GridEvent.id"] = "evt_7d793037a0760186574b0282f2f435e7",
        ["KeySafetyStatus.backupSummary"] = "backed up, and tested within the year",
        ["KeySafetyStatus.holdersSummary"] = "can lose 1 more holder: has 2 of 2, and needs 1",
        ["KeySafetyStatus.name"] = "1/treasury",
        ["PaymentOrder.asset"] = null,
        ["PaymentOrder.purpose"] = null,
        ["PaymentStatus.requestId"] = null,
        ["Payout.asset"] = null,
        ["TotalRelease.amount"] = "2",
        ["TotalStatus.available"] = "1",
        ["TotalStatus.period"] = "1d",
        ["TotalStatus.permit"] = "permit transfer total 3 ETH in 1d fee 0.01 ETH by payouts",
        ["TotalStatus.spent"] = "2",
        ["TotalStatus.total"] = "3",
        ["TotalStatus.unit"] = "ETH",
    };

    public static void AddTo(OpenApiDocument document)
    {
        var examples = new Examples(document.Components!.Schemas!);
        var bodies =
            from path in document.Paths.Values
            from operation in path.Operations!.Values
            from content in new[] { operation.RequestBody?.Content, operation.Responses!["200"].Content }
            from OpenApiMediaType body in content?.Values ?? []
            select body;
        foreach (var body in bodies)
            body.Example = examples.Of(body.Schema!, owner: "", member: "");
    }

    private JsonNode? Of(IOpenApiSchema schema, string owner, string member)
    {
        if (schema is OpenApiSchemaReference { Reference.Id: { } name })
            return Of(components[name], name, member);
        if (schema.OneOf is [.., var choice])
            return Of(choice, owner, member);
        if ((schema.Enum ?? schema.Examples) is [var first, ..])
            return first.DeepClone();
        return (schema.Type & ~JsonSchemaType.Null) switch
        {
            JsonSchemaType.Array => new JsonArray(Of(schema.Items!, owner, member)),
            JsonSchemaType.Boolean => false,
            JsonSchemaType.Integer or JsonSchemaType.Number => 1,
            JsonSchemaType.String => TextOf(schema, owner, member),
            _ => ObjectOf(schema, owner),
        };
    }

    // Where every member is optional, the first is shown.
    private JsonObject ObjectOf(IOpenApiSchema schema, string name)
    {
        var members = schema.Properties?.Keys ?? [];
        var shown = members.Where(member => schema.Required?.Contains(member) is true || Texts.ContainsKey($"{name}.{member}")).ToList();
        return new JsonObject(
            from member in shown.Count > 0 ? shown : members.Take(1)
            select KeyValuePair.Create(member, Of(schema.Properties![member], name, member))
        );
    }

    // A description's first piece of code is mostly a value.
    private static string? TextOf(IOpenApiSchema schema, string owner, string member) =>
        Texts.GetValueOrDefault($"{owner}.{member}")
        ?? Texts.GetValueOrDefault(member)
        ?? (member == "next" ? null : schema.Description?.Split('`').ElementAtOrDefault(1) ?? member);
}
