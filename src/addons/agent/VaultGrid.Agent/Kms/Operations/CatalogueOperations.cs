using System.Text.Json;

namespace VaultGrid.Agent.Kms;

/// <summary>The operations that read the catalogue. They are answered from the agent's cache.</summary>
internal sealed class CatalogueOperations(KmsKeys keys)
{
    private const int PageSize = 100;

    public async Task<KmsResult<KmsResponse>> DescribeKeyAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        return new KmsResponse(json =>
        {
            json.WriteStartObject("KeyMetadata");
            json.WriteString("AWSAccountId", key.Scope.Account);
            json.WriteString("KeyId", key.Key.Id);
            json.WriteString("Arn", key.Arn);
            json.WriteString("Description", $"{key.Key.Description.Custody.Name()} key {key.Key.Name}");

            // Clients insist on a number, and the key handle has no date.
            json.WriteNumber("CreationDate", 0);
            json.WriteBoolean("Enabled", true);
            json.WriteString("KeyState", "Enabled");
            json.WriteString("Origin", "AWS_KMS");
            json.WriteString("KeyManager", "CUSTOMER");
            json.WriteBoolean("MultiRegion", false);
            WriteCapabilities(json, key);
            json.WriteEndObject();
        });
    }

    public async Task<KmsResult<KmsResponse>> GetPublicKeyAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (!(await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var key, out var error))
            return error;
        if (key.Type == KeyType.Symmetric)
            return new KmsError("UnsupportedOperationException", $"'{key.Key.Name}' is symmetric: it has no public key");
        return new KmsResponse(json =>
        {
            json.WriteString("KeyId", key.Arn);
            json.WriteBase64String("PublicKey", key.Key.SubjectPublicKeyInfo.Span);
            WriteCapabilities(json, key);
        });
    }

    public async Task<KmsResult<KmsResponse>> ListKeysAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (!(await keys.ListAsync(cancellationToken)).Is(out var all, out var error))
            return error;
        return Page("Keys", all, request, (json, key) =>
        {
            json.WriteString("KeyId", key.Id);
            json.WriteString("KeyArn", caller.Arn.OfKey(key.Id));
        });
    }

    /// <summary>Each key has one alias: its name in the catalogue.</summary>
    public async Task<KmsResult<KmsResponse>> ListAliasesAsync(KmsRequest request, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (request.KeyId is null)
            return (await keys.ListAsync(cancellationToken)).Is(out var all, out var unlisted) ? Aliases(all, caller.Arn) : unlisted;
        return (await keys.FindAsync(request.KeyId, caller, cancellationToken)).Is(out var one, out var error)
            ? Aliases([one.Key], one.Scope)
            : error;

        KmsResult<KmsResponse> Aliases(AgentKey[] listed, KmsArn scope) => Page("Aliases", listed, request, (json, key) =>
            {
                json.WriteString("AliasName", KmsArn.AliasPrefix + key.Name);
                json.WriteString("AliasArn", scope.OfAlias(key.Name));
                json.WriteString("TargetKeyId", key.Id);
            });
    }

    // A marker is the last id of its page, so it holds on any agent and while keys come and go.
    private static KmsResult<KmsResponse> Page(string name, AgentKey[] all, KmsRequest request, Action<Utf8JsonWriter, AgentKey> write)
    {
        var after = Guid.Empty;
        if (request.Marker is not null && !Guid.TryParseExact(request.Marker, "N", out after))
            return new KmsError("InvalidMarkerException", "invalid Marker: use the NextMarker of the previous page");
        var rest = all.SkipWhile(key => key.Id <= after).ToList();
        var page = rest.Take(request.Limit ?? PageSize).ToList();
        return new KmsResponse(json =>
        {
            json.WriteStartArray(name);
            foreach (var key in page)
            {
                json.WriteStartObject();
                write(json, key);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteBoolean("Truncated", rest.Count > page.Count);
            if (rest.Count > page.Count)
                json.WriteString("NextMarker", page[^1].Id.ToString("N"));
        });
    }

    private static void WriteCapabilities(Utf8JsonWriter json, KmsKey key)
    {
        json.WriteString("KeySpec", key.Spec);

        // The older name, which tools still read. Its list was closed before Ed25519.
        if (key.Type != KeyType.Ed25519)
            json.WriteString("CustomerMasterKeySpec", key.Spec);
        json.WriteString("KeyUsage", key.Usage);
        if (key.Type != KeyType.Symmetric)
            WriteList(json, "SigningAlgorithms", key.SigningAlgorithms.Select(each => each.Name));
        if (key.EncryptionAlgorithm is { } encryption)
            WriteList(json, "EncryptionAlgorithms", [encryption]);
    }

    private static void WriteList(Utf8JsonWriter json, string name, IEnumerable<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
            json.WriteStringValue(value);
        json.WriteEndArray();
    }
}
