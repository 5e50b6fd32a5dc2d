using Orleans.Concurrency;

namespace VaultGrid.Grains;

/// <summary>
/// Who may see and do what (key <see cref="IGridGrain.Key"/>). It keeps callers out of each other's affairs; keys are protected by their
/// policies, in enclaves.
/// </summary>
[Alias("vg.rights.v1")]
public interface IRightsGrain : IGrainWithStringKey
{
    /// <summary>What is in force; good for <see cref="RightsView.Lease"/> from when it was asked.</summary>
    [Alias("get"), AlwaysInterleave]
    Task<RightsReport> GetAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Gives a closed grid all of whose nodes are fresh to the client that begins to set it up. Changes nothing where rights are in force.
    /// </summary>
    /// <param name="founder">The client's identity.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("found")]
    Task<Answer<Nothing>> FoundAsync(string founder, CancellationToken cancellationToken);

    /// <summary>
    /// Carries out a <c>change-rights</c> request whose approvals an enclave accepts. Once it is answered, no door goes by the rights
    /// before.
    /// </summary>
    [Alias("change")]
    Task<Answer<PerformedApproved>> ChangeAsync(PerformApproved command, CancellationToken cancellationToken);
}

/// <summary>The rights in force.</summary>
/// <param name="IsOpen">Whether every client may do everything, for want of a document.</param>
/// <param name="Document">The document; empty for none.</param>
/// <param name="Substitute">The cluster that approves the next document by the silos' settings, whatever this one says.</param>
[GenerateSerializer, Immutable, Alias("vg.rights.report.v1")]
public sealed record RightsReport(
    [property: Id(0)] bool IsOpen,
    [property: Id(1)] ReadOnlyMemory<byte> Document,
    [property: Id(2)] ClusterId? Substitute
);
