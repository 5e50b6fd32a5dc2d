namespace VaultGrid.Client;

/// <summary>The Domains that a grid serves.</summary>
internal sealed class DomainKeySource(ITrustGrid grid, DomainClient domains) : IKeySource
{
    public IReadOnlyList<KeyCustody> Custodies => [KeyCustody.Domain];

    public async Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken)
    {
        var listed = await Listing
            .AllAsync(page => grid.ListDomainsAsync(page, cancellationToken), new DomainQuery())
            .ConfigureAwait(false);
        if (!listed.Is(out var all, out var refusal))
            return refusal;
        var keys = new List<KeyDescription>();
        foreach (var status in all)
        {
            if (!status.Retired && MasterKeyKinds.TryParse(status.Kind, out var kind))
                keys.Add(DomainKeyHandle.Describe(status.Domain, kind, status.Revision));
        }

        return keys;
    }

    public async Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        if (reference is not KeyReference.OfDomain asked)
            return new List<KeyHandle>();
        if (!(await ReadAsync(asked.Id, cancellationToken).ConfigureAwait(false)).Is(out var domain, out var refusal))
            return refusal;
        if (asked.Master != 0 && domain.Keys.Current.Kind == MasterKeyKind.Aes256)
            return new Refusal(RefusalCode.InputUnsupported, $"Domain {asked.Id} is symmetric, and chooses its master key itself");
        if (asked.Master != 0 && domain.Keys.Master(asked.Master).Refusal is not null)
            return new Refusal(RefusalCode.KeyUnknown, $"Domain {asked.Id} has no master key {asked.Master}");
        return new List<KeyHandle> { new DomainKeyHandle(this, domains, domain, asked) };
    }

    /// <summary>The newest revision, verified; <c>key.unknown</c> if the grid doesn't serve it.</summary>
    public async Task<Outcome<Domain>> ReadAsync(DomainId id, CancellationToken cancellationToken)
    {
        if (!(await grid.GetDomainAsync(id, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal.Code == RefusalCode.DomainUnknown ? refusal with { Code = RefusalCode.KeyUnknown } : refusal;
        return status.Retired
            ? new Refusal(RefusalCode.KeyUnknown, $"Domain {id} was retired")
            : await domains.TakeByIdAsync(id, status.Document ?? default, cancellationToken).ConfigureAwait(false);
    }
}
