using Orleans.Concurrency;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>
/// Admits the wallet's payments to a key's totals in one order, so that no two compete for the same room at the key's holders. Its key is
/// the hash of the key's birth record. It stores nothing and isn't trusted: enclaves decide.
/// </summary>
[Alias("vg.totals.admission.v1")]
public interface ITotalsAdmissionGrain : IGrainWithStringKey
{
    /// <summary>Decides whether a payment fits. Where that depends on payments that are being signed, it waits a few seconds.</summary>
    [Alias("admit")]
    Task<TotalsVerdict> AdmitAsync(TotalsClaim claim, CancellationToken cancellationToken);

    /// <summary>Holders have counted a payment by now, or never will. Where this is lost, the claim runs out.</summary>
    [Alias("settle"), OneWay]
    Task SettleAsync(string payment, CancellationToken cancellationToken);

    /// <summary>The key has new holders. They are made to pool until each has taken the counts over.</summary>
    [Alias("holders-changed"), OneWay]
    Task NoticeNewHoldersAsync(ClusterId cluster, KeyId name, CancellationToken cancellationToken);
}

/// <summary>What a payment would take of its key's totals.</summary>
/// <param name="Payment">As <c>ACCOUNT/ID</c>. A further claim of the same payment takes the place of the earlier one.</param>
/// <param name="Cluster">A cluster that holds the key.</param>
/// <param name="KeyId">The key's name there.</param>
/// <param name="Policy">The hash of the policy by which the uses were computed.</param>
/// <param name="Uses">One for each total.</param>
[GenerateSerializer, Immutable, Alias("vg.totals.claim.v1")]
public sealed record TotalsClaim(
    [property: Id(0)] string Payment,
    [property: Id(1)] ClusterId Cluster,
    [property: Id(2)] KeyId KeyId,
    [property: Id(3)] Hash256 Policy,
    [property: Id(4)] ImmutableArray<TotalUse> Uses
)
{
    /// <summary>True where the payment is signed next, so that its room is set aside.</summary>
    [Id(5)]
    public bool Reserves { get; init; }

    /// <summary>True where the holders must be asked, even if their last counts left plenty of room.</summary>
    [Id(6)]
    public bool NeedsFreshCounts { get; init; }

    /// <summary>The only nodes that may sign the payment; empty where any holders may.</summary>
    [Id(7)]
    public ImmutableArray<NodeId> Keepers { get; init; } = [];
}

/// <summary>An amount of one total.</summary>
/// <param name="Total">The name under which holders count the total.</param>
/// <param name="Amount">In the smallest units of the total.</param>
[GenerateSerializer, Immutable, Alias("vg.totals.use.v1")]
public sealed record TotalUse([property: Id(0)] Hash256 Total, [property: Id(1)] UInt256 Amount);

/// <summary>The answer to a <see cref="TotalsClaim"/>. Both members are null where the payment is admitted.</summary>
/// <param name="Total">The total that lacks room.</param>
/// <param name="Refusal"><c>policy.rules</c>, or <c>grid.unavailable</c> while other payments may take the room or leave it.</param>
[GenerateSerializer, Immutable, Alias("vg.totals.verdict.v1")]
public sealed record TotalsVerdict([property: Id(0)] Hash256? Total, [property: Id(1)] Refused? Refusal);
