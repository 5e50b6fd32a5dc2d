namespace VaultGrid.Testing;

/// <summary>The administrators' requests about shared keys with f = 1.</summary>
public static class SharedKeyRequests
{
    private static readonly ClusterId First = new(1);
    private static readonly TimeSpan Life = TimeSpan.FromHours(1);

    public static GenerateKeyRequest Generate(this TestGrid admins, KeyPolicy policy, KeyKind kind, IReadOnlyList<NodeId> holders) =>
        new()
        {
            KeyId = policy.KeyId,
            Kind = kind,
            Holders = HolderSet.Of(holders, 1).Value,
            FirstPolicy = policy.Hash(),
            Id = admins.NextId(),
            Cluster = holders[0].Cluster,
            Policy = admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = admins.In(Life),
            Purpose = "a key that nobody has",
        };

    public static RefreshKeyRequest Refresh(this TestGrid admins, KeyVersion current) =>
        new()
        {
            Key = current.Key,
            Replaces = current.Hash(),
            Id = admins.NextId(),
            Cluster = First,
            Policy = admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = admins.In(Life),
            Purpose = "new shares",
        };

    public static ReshareKeyRequest Reshare(this TestGrid admins, KeyVersion current, IEnumerable<NodeId> holders) =>
        new()
        {
            Key = current.Key,
            Holders = HolderSet.Of(holders, 1).Value,
            Replaces = current.Hash(),
            Id = admins.NextId(),
            Cluster = First,
            Policy = admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = admins.In(Life),
            Purpose = "other holders",
        };

    public static RepairShareRequest ReplaceHolder(this TestGrid admins, Hash256 key, NodeId node, Hash256 lost, Hash256 fresh) =>
        new()
        {
            Key = key,
            Node = node,
            Device = fresh,
            Replaces = lost,
            Id = admins.NextId(),
            Cluster = First,
            Policy = admins.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = admins.In(Life),
            Purpose = "its disk died",
        };
}
