namespace VaultGrid.Agent.Kms;

/// <summary>
/// The part of an ARN before its resource. An agent has no region and no account: it answers with those that the caller used, because
/// the AWS Encryption SDK compares the answer's ARN with its own.
/// </summary>
internal sealed record KmsArn(string Partition, string Region, string Account)
{
    public const string KeyPrefix = "key/",
        AliasPrefix = "alias/";

    public static KmsArn InRegion(string region) => new("aws", region, "000000000000");

    /// <summary>Splits <c>arn:PARTITION:kms:REGION:ACCOUNT:key/ID</c> or <c>…:alias/NAME</c>; null for anything else.</summary>
    public static (KmsArn Arn, string Resource)? Split(string text) =>
        text.Split(':', 6) is ["arn", { Length: > 0 } partition, "kms", { Length: > 0 } region, { Length: 12 } account, var resource]
        && account.All(char.IsAsciiDigit)
        && (resource.StartsWith(KeyPrefix, StringComparison.Ordinal) || resource.StartsWith(AliasPrefix, StringComparison.Ordinal))
            ? (new KmsArn(partition, region, account), resource)
            : null;

    public string OfKey(Guid id) => $"arn:{Partition}:kms:{Region}:{Account}:{KeyPrefix}{id}";

    public string OfAlias(string name) => $"arn:{Partition}:kms:{Region}:{Account}:{AliasPrefix}{name}";
}
