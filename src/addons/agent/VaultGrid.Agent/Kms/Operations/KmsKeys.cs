namespace VaultGrid.Agent.Kms;

/// <summary>Finds keys by the four forms of a <c>KeyId</c>: id, key ARN, <c>alias/NAME</c> and alias ARN.</summary>
internal sealed class KmsKeys(KeyCatalogue catalogue)
{
    public async Task<KmsResult<KmsKey>> FindAsync(string? keyId, KmsCaller caller, CancellationToken cancellationToken)
    {
        if (keyId is null)
            return KmsError.Validation("KeyId is required");
        var (arn, resource) = (caller.Arn, keyId);
        if (keyId.StartsWith("arn:", StringComparison.Ordinal))
        {
            if (KmsArn.Split(keyId) is not { } parts)
                return new KmsError("InvalidArnException", "expected arn:aws:kms:REGION:ACCOUNT:key/ID or …:alias/NAME, with 12 digits");
            arn = parts.Arn;
            resource = parts.Resource.StartsWith(KmsArn.KeyPrefix, StringComparison.Ordinal)
                ? parts.Resource[KmsArn.KeyPrefix.Length..]
                : parts.Resource;
        }

        if (resource.StartsWith(KmsArn.AliasPrefix, StringComparison.Ordinal))
            return Offered(await catalogue.FindAsync(resource[KmsArn.AliasPrefix.Length..], cancellationToken), arn);
        return Guid.TryParseExact(resource, "D", out var id)
            ? await FindAsync(id, arn, cancellationToken)
            : KmsError.NotFound($"'{keyId}' is no key id: expected a UUID, alias/NAME or the ARN of either");
    }

    public async Task<KmsResult<KmsKey>> FindAsync(Guid id, KmsArn arn, CancellationToken cancellationToken) =>
        Offered(await catalogue.FindAsync(id, cancellationToken), arn);

    /// <summary>The offered keys in the order of their ids.</summary>
    public async Task<KmsResult<AgentKey[]>> ListAsync(CancellationToken cancellationToken)
    {
        if (!(await catalogue.ListAsync(cancellationToken)).Is(out var list, out var refusal))
            return refusal;
        return list.All.Where(KmsKey.IsOffered).OrderBy(key => key.Id).ToArray();
    }

    private static KmsResult<KmsKey> Offered(Outcome<AgentKey> found, KmsArn arn)
    {
        if (!found.Is(out var key, out var refusal))
            return refusal.Code == RefusalCode.InputMalformed ? KmsError.NotFound(refusal.Detail) : KmsError.Of(refusal);
        return KmsKey.IsOffered(key)
            ? new KmsKey(key, arn)
            : KmsError.NotFound(
                $"'{key.Name}' is not offered through KMS: it signs only with {string.Join(", ", key.Description.Algorithms)}"
            );
    }
}
