namespace VaultGrid.Client;

/// <summary>
/// Verifies a grid's answers against a client's pins (docs/build/backend.md). It follows the administrators' approvals to the devices of a
/// cluster, and has those sign their state with a fresh nonce. Safe from any thread.
/// </summary>
/// <remarks>
/// Every method fails closed: with <c>grid.unverified</c> if the evidence is false, old or contradicts the grid, and with
/// <c>grid.unavailable</c> if no member answers.
/// </remarks>
public sealed partial class GridVerifier
{
    private readonly IVaultGrid _grid;
    private readonly MemberQueries _members;
    private readonly TrustChains _chains;

    /// <summary>A verifier for one grid.</summary>
    /// <param name="grid">The grid, which only carries evidence.</param>
    /// <param name="pins">The client's pins. They advance with every statement that is verified.</param>
    /// <param name="authorities">The client's CAs and lists, by which a named device may be revoked.</param>
    /// <param name="time">The clock.</param>
    public GridVerifier(IVaultGrid grid, GridPins pins, KnownAuthorities authorities, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(pins);
        ArgumentNullException.ThrowIfNull(authorities);
        (Pins, Time, _members) = (pins, time, new MemberQueries(grid, pins, authorities, time));
        _chains = new TrustChains(grid, this, authorities);
        _grid = grid;
    }

    /// <summary>The client's pins.</summary>
    public GridPins Pins { get; }

    internal TimeProvider Time { get; }

    /// <summary>A cluster's administrators and devices, as a member states them that has the newest record which the grid shows.</summary>
    public async Task<Outcome<VerifiedCluster>> GetClusterAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        if (!(await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Is(out var chains, out var refusal))
            return refusal;
        return await VerifyClusterAsync(cluster, null, chains.Newest?.Hash(), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The same as one node states it. The node must be a member under the newest record that the grid shows.</summary>
    public async Task<Outcome<VerifiedCluster>> GetClusterAsync(NodeId node, CancellationToken cancellationToken)
    {
        var question = new Question(Pins.Current);
        if (!(await _members.ReadChainsAsync(node.Cluster, cancellationToken).ConfigureAwait(false)).Is(out var chains, out var refusal))
            return refusal;
        if (!(await _members.AskAsync(node, chains, question, cancellationToken).ConfigureAwait(false)).Is(out var member, out refusal))
            return refusal;
        return Compare(member.State, null, chains.Newest?.Hash()) is { } behind ? behind : member.Cluster;
    }

    /// <summary>Has a member state that these documents are in force.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="admins">The hash of the administrators' policy that the grid reports; null for any.</param>
    /// <param name="membership">The hash of the membership record that the grid reports; null for any.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<VerifiedCluster>> VerifyClusterAsync(
        ClusterId cluster,
        Hash256? admins,
        Hash256? membership,
        CancellationToken cancellationToken
    )
    {
        var stated = await _members
            .AnyAsync(cluster, new Question(Pins.Current), member => Compare(member.State, admins, membership), cancellationToken)
            .ConfigureAwait(false);
        return stated.Then<VerifiedCluster>(member => member.Cluster);
    }

    /// <summary>
    /// Checks that these documents were approved and are not older than the pins, but not that they are still in force. For a cluster
    /// that can't state it: one that is being formed, pinned or repaired.
    /// </summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="admins">The hash of the administrators' policy that the grid reports.</param>
    /// <param name="membership">The hash of the membership record that the grid reports; null to leave the members out.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<VerifiedCluster>> VerifyRecordsAsync(
        ClusterId cluster,
        Hash256 admins,
        Hash256? membership,
        CancellationToken cancellationToken
    ) =>
        (await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Then(chains =>
            chains.Follow(admins, membership, Pins.Current)
        );

    /// <summary>
    /// The same for the newest documents that the grid shows. For a cluster of another site, whose members state nothing but keys that
    /// both sites hold.
    /// </summary>
    public async Task<Outcome<VerifiedCluster>> VerifyNewestRecordsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        (await _members.ReadChainsAsync(cluster, cancellationToken).ConfigureAwait(false)).Then(chains =>
            chains.Follow(chains.NewestAdmins ?? Pins.Current.AdminsOf(cluster), chains.Newest?.Hash(), Pins.Current)
        );

    private static Refusal? Compare(StateStatement state, Hash256? admins, Hash256? membership)
    {
        if (admins is not null && state.Admins != admins)
            return Unverified.Because($"node {state.Node} has the administrators' policy {state.Admins}, and the grid shows {admins}");
        return membership is not null && state.Membership != membership
            ? Unverified.Because($"node {state.Node} has the membership record {state.Membership}, and the grid shows {membership}")
            : null;
    }
}
