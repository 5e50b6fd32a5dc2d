using Orleans.Concurrency;

namespace VaultGrid.Grains;

/// <summary>
/// Lists the latest changes that were filed for a key's policy, so that one's end reaches the others. Its key is the key's hash.
/// </summary>
[Alias("vg.key-changes.v1")]
public interface IKeyChangesGrain : IGrainWithStringKey
{
    /// <summary>Adds a change before its request is stored. A repetition changes nothing.</summary>
    [Alias("add")]
    Task AddAsync(FiledChange change, CancellationToken cancellationToken);

    /// <summary>The changes, oldest first.</summary>
    [Alias("list")]
    Task<FiledChanges> ListAsync(CancellationToken cancellationToken);

    /// <summary>A policy that the key has had, or that a filed change asks for. The document is empty for any other.</summary>
    [Alias("find-policy")]
    Task<PolicyNews> FindPolicyAsync(Hash256 policy, CancellationToken cancellationToken);

    /// <summary>Has the other open changes look whether they are overtaken.</summary>
    [Alias("notice-end"), OneWay]
    Task NoticeEndAsync(RequestId ended, CancellationToken cancellationToken);
}

/// <summary>A request for a key's next policy.</summary>
/// <param name="Request">Its id.</param>
/// <param name="NextPolicy">The hash of the policy that it asks for.</param>
/// <param name="OpenUntil">When it expires; null once it has ended.</param>
[GenerateSerializer, Immutable, Alias("vg.key-changes.change.v1")]
public sealed record FiledChange(
    [property: Id(0)] RequestId Request,
    [property: Id(1)] Hash256 NextPolicy,
    [property: Id(2)] DateTimeOffset? OpenUntil
);

/// <summary>A key's changes, oldest first.</summary>
[GenerateSerializer, Immutable, Alias("vg.key-changes.list.v1")]
public sealed record FiledChanges([property: Id(0)] ImmutableArray<FiledChange> Changes);
