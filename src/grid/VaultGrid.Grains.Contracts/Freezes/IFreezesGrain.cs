namespace VaultGrid.Grains;

/// <summary>Keeps the freezes of all keys, and brings them to the holders that lack them (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.freezes.grain.v1")]
public interface IFreezesGrain : IGrainWithStringKey
{
    /// <summary>Verifies and stores a freeze, and brings it to the holders. It answers all freezes of the key.</summary>
    [Alias("freeze")]
    Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken);

    /// <summary>Verifies and stores a freeze or a removal that another site brings to a holder of this one.</summary>
    [Alias("hear")]
    Task HearAsync(GivenFreeze freeze, CancellationToken cancellationToken);

    /// <summary>Takes in the freezes that only nodes know, drops the lifted ones, and brings the others to their holders.</summary>
    /// <param name="key">The hash of a key's birth record; null for all keys.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("spread")]
    Task<Answer<FreezeReports>> SpreadAsync(Hash256? key, CancellationToken cancellationToken);

    /// <summary>Takes in the freezes that a key's holders at this site have; <c>grid.unavailable</c> if too few answer.</summary>
    [Alias("recall")]
    Task<Answer<FreezeReports>> RecallAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken);

    /// <summary>All freezes as they are stored. No node is asked.</summary>
    [Alias("list")]
    Task<FreezeReports> ListAsync(CancellationToken cancellationToken);
}
