namespace VaultGrid.Client;

// Catches up with a Domain's rotations, for callers that hold an earlier revision.
public sealed partial class DomainClient
{
    private const int CachedRevisions = 1024;

    // By the revision that a caller holds, so that only its first call after a rotation is refused and repeated.
    private readonly RecentlyUsed<Hash256, Domain> _later = new(CachedRevisions);
    private readonly TrustDescent _descent = new(grid, authorities);

    /// <summary>
    /// Asks the grid for a later revision of a Domain that the caller trusts. That revision must have the same lineage and origin, and a
    /// Trust that descends from the Domain's; else <c>grid.unverified</c>.
    /// </summary>
    /// <returns>The newest revision that this client has seen: the given one, if there is no later.</returns>
    public async Task<Outcome<Domain>> CatchUpAsync(Domain domain, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(domain);
        var (id, known) = (domain.Keys.Id, Latest(domain));
        if (!(await grid.GetDomainAsync(id, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal.Code == RefusalCode.DomainUnknown ? known : refusal;
        if (!Take(id, status.Document ?? default).Is(out var shown, out refusal))
            return refusal;
        if (!DomainRevisions.MayFollow(known.Keys, shown.Keys))
            return Latest(domain);
        return (await VerifyLaterAsync(known, shown, cancellationToken).ConfigureAwait(false)).Then<Domain>(later =>
            _later.AddOrUpdate(domain.Keys.Hash, later, cached => cached.Keys.Revision < later.Keys.Revision ? later : cached)
        );
    }

    /// <summary>The newest revision that this client has seen, without asking the grid.</summary>
    internal Domain Latest(Domain domain) => _later.Find(domain.Keys.Hash) ?? domain;

    // Each round needs a later revision that a node has sealed, so no grid keeps it going.
    private async Task<Outcome<FileHeader>> UnderNewestAsync(
        Domain domain,
        Func<Domain, Task<Outcome<FileHeader>>> wrap,
        CancellationToken cancellationToken
    )
    {
        for (var used = Latest(domain); ; )
        {
            // Not only a conflict tells of a later revision: all nodes of an earlier Trust may be gone. A busy grid isn't asked for more.
            var outcome = await wrap(used).ConfigureAwait(false);
            if (
                outcome.Refusal
                is not { Code: not (RefusalCode.GridOverloaded or RefusalCode.CallerRate or RefusalCode.EnclaveBusy) } refused
            )
                return outcome;
            if (!(await CatchUpAsync(domain, cancellationToken).ConfigureAwait(false)).Is(out var newest, out var refusal))
                return refused.Code == RefusalCode.StateConflict ? refusal : refused;
            if (newest.Keys.Revision <= used.Keys.Revision)
                return refused;
            used = newest;
        }
    }

    // The caller's revision where that has the master key: it may be the last that does.
    private async Task<Outcome<Domain>> HoldingAsync(Domain domain, uint master, CancellationToken cancellationToken) =>
        master <= domain.Keys.Current.Version ? domain
        : Latest(domain) is var latest && master <= latest.Keys.Current.Version ? latest
        : await CatchUpAsync(domain, cancellationToken).ConfigureAwait(false);

    private async Task<Outcome<Domain>> VerifyLaterAsync(Domain known, Domain later, CancellationToken cancellationToken)
    {
        var id = known.Keys.Id;
        if (later.Trust.Hash != known.Trust.Hash)
        {
            if (
                !(await _descent.FollowAsync(later.Trust, known.Keys.First, cancellationToken).ConfigureAwait(false)).Is(
                    out var lineage,
                    out var refusal
                )
            )
                return refusal;
            if (!lineage.Exists(trust => trust.Hash == known.Trust.Hash))
                return Unverified.Because($"the grid shows Domain {id} under a Trust that doesn't descend from Trust {known.Trust.Hash}");
        }

        if (Verifier is not null && Verifier.Pins.Current.Domains.Any(pin => pin.Domain == id))
            return await Verifier.VerifyDomainAsync(later, cancellationToken).ConfigureAwait(false);

        // Whoever may create Domains can make one of this id, and list the caller beside themselves.
        return later.Keys.Terms.Origin == known.Keys.Terms.Origin
            ? later
            : Unverified.Because(
                $"Domain {id} has got a list of users since revision {known.Keys.Revision}: ask its owner for the new file"
            );
    }
}
