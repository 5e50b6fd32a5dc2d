using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>Describes the parameters of paths and queries. A name means the same in all operations, with few exceptions.</summary>
internal static class ParameterDescriptions
{
    private const string Operator = "vaultgrid://operator/3";

    public static IEnumerable<OpenApiParameter> Of(IOperation operation) =>
        from name in operation.Route.PathNames.Concat(operation.Route.QueryNames)
        let isInPath = operation.Route.PathNames.Contains(name)
        let meaning = MeaningOf(name, operation)
        select new OpenApiParameter
        {
            Name = name,
            In = isInPath ? ParameterLocation.Path : ParameterLocation.Query,
            Required = isInPath || name == "nonce" || (name == "path" && operation == ClusterKeyOperations.GetAccount),
            Description = meaning.Description,
            Schema = meaning.Schema,
        };

    private static (string? Description, OpenApiSchema Schema) MeaningOf(string name, IOperation operation) =>
        name switch
        {
            "account" when operation == EventOperations.ListEvents => (
                "Only these accounts of the wallet, with commas. A caller who may not see one of them is refused.",
                Text("treasury")
            ),
            "account" => ("An account of the wallet.", Text("treasury")),
            "address" => ("Only this address.", Text("0x8617E340B3D01FA5F11F306F4090FD50E238070D")),
            "after" when operation == EventOperations.ListEvents => (
                "A cursor, or `now`. Left out, the oldest event comes first.",
                Text("now")
            ),
            "after" => ("The `next` of the page before.", Text(null)),
            "batch" => ("The id that the batch was ordered with.", Text("payouts-17")),
            "below" => ("Only Domains of Trusts below this number; it needs `chain`.", Number(1)),
            "cached" => ("`true` takes the last regular look, and asks no node.", new OpenApiSchema { Type = JsonSchemaType.Boolean }),
            "caller" => ("Only requests that this caller filed.", Text("vaultgrid://client/payouts")),
            "case" => ("Only this one, in whatever state: its id, a deposit's id, or `ACCOUNT/PAYMENT`.", Text("treasury/WD-1001")),
            "changes" => ("Only the last 256 changes of the policy of the key with this hash.", TextForms.SchemaOf<Hash256>()),
            "ceremony" => ("The hash of a ceremony's plan.", TextForms.SchemaOf<Hash256>()),
            "chain" => ("A lineage of Trusts.", TextForms.SchemaOf<TrustId>()),
            "cluster" => ("A cluster's number.", TextForms.SchemaOf<ClusterId>()),
            "cursor" => ("An event's cursor.", Text("17-9f2c4e0a1b3d5")),
            "customer" => ("Only requests of this customer's clusters.", Text("acme")),
            "awaits" => ("Only open requests on which this administrator, or `anybody`, has yet to decide.", Text("vaultgrid://admin/1")),
            "domain" => ("A Domain's id.", TextForms.SchemaOf<DomainId>()),
            "freezes" => ("`true` has the key's freezes stated too.", new OpenApiSchema { Type = JsonSchemaType.Boolean }),
            "first" => ("The size of the earlier log, for a proof of consistency.", Number(0)),
            "key" when NamesKeysByHash(operation) => ("A key hash: that of the key's creation record.", TextForms.SchemaOf<Hash256>()),
            "key" or "name" => ("A key's name.", TextForms.SchemaOf<KeyId>()),
            "limit" => ("The most items on a page; 50 if left out.", Number(1, PageQuery.LimitMax)),
            "node" => ("A node's number within its cluster.", Number(1)),
            "nonce" => ("Fresh random bytes, which the enclave signs.", NonceSchema()),
            "operator" => ("Only Trusts that name this Trust operator.", Text(Operator)),
            "owner" => ("Only Domains of this Trust operator.", Text(Operator)),
            "path" => ("A path of BIP-32.", Text("m/44'/60'/0'/0/0")),
            "payment" => ("The id that the payment was ordered with.", Text("WD-1001")),
            "position" => ("An entry's place in the log, for a proof of inclusion.", Number(0)),
            "reference" => ("Only this customer's.", Text("customer-17")),
            "request" => ("A request's id.", TextForms.SchemaOf<RequestId>()),
            "session" => ("A signing session's id.", TextForms.SchemaOf<Hash256>()),
            "size" => ("The size of the log that the proof is for.", Number(0)),
            "spki" => ("The SHA-256 of a public key's SubjectPublicKeyInfo.", TextForms.SchemaOf<Hash256>()),
            "state" => ("Only those in this state.", StatesOf(operation)),
            "trust" => ("A Trust's hash.", TextForms.SchemaOf<Hash256>()),
            "type" => ("Only these types of events, or those of these resources, with commas between.", Text("deposit.final,payment")),
            "wait" => ("Seconds to hold the answer until there is an event.", Number(0, (int)EventQuery.WaitMax.TotalSeconds)),
            "webhook" => ("A webhook's name.", Text("ledger")),
            _ => (null, Text(null)),
        };

    private static bool NamesKeysByHash(IOperation operation) =>
        operation.Route.QueryNames.Contains("key")
        || ScreeningOperations.Group.Operations.Contains(operation)
        || operation.Route.Template.Split('/').Any(segment => segment is "shared-keys" or "door" or "freezes");

    private static OpenApiSchema Text(string? example) =>
        new() { Type = JsonSchemaType.String, Examples = example is null ? null : [example] };

    private static OpenApiSchema Number(int least, int? most = null) =>
        new()
        {
            Type = JsonSchemaType.Integer,
            Minimum = FormattableString.Invariant($"{least}"),
            Maximum = most is null ? null : FormattableString.Invariant($"{most}"),
        };

    private static OpenApiSchema NonceSchema() =>
        new()
        {
            Type = JsonSchemaType.String,
            Pattern = FormattableString.Invariant($"^0x([0-9a-f]{{2}}){{{AuditHead.ShortestNonce},{AuditHead.LongestNonce}}}$"),
            Examples = [TextForms.SomeHash],
        };

    // A listing is filtered by the states of its items.
    private static OpenApiSchema StatesOf(IOperation operation) =>
        new()
        {
            Type = JsonSchemaType.String,
            Enum = ClosedSets
                .ValuesOf(operation.AnswerType.GenericTypeArguments.Single(), "state")
                ?.Select(state => (JsonNode)state)
                .ToList(),
        };
}
