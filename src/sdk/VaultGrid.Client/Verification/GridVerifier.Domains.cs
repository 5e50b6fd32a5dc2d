namespace VaultGrid.Client;

// Domains that the grid answers by id.
public sealed partial class GridVerifier
{
    /// <summary>
    /// Verifies that a Domain's chain begins with the pinned Trust. One that lists its users must be pinned itself, since anybody who may
    /// create Domains can make another of its id that lists them too.
    /// </summary>
    /// <param name="domain">The grid's answer, whose seals <see cref="DomainAssurance"/> has checked.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<Domain>> VerifyDomainAsync(Domain domain, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(domain);
        if (
            !(await _chains.VerifyAsync(domain.Trust, domain.Keys.First, cancellationToken).ConfigureAwait(false)).Is(
                out _,
                out var refusal
            )
        )
            return refusal;
        if (CompareWithPin(domain.Keys) is { } other)
            return other;
        if (domain.Keys.Users is not null)
            Pins.Update(pins => pins.WithDomain(domain.Keys));
        return domain;
    }

    /// <summary>Verifies that a Trust descends from the pinned first Trust of its chain.</summary>
    /// <param name="trust">The grid's answer.</param>
    /// <param name="first">The hash with which the grid says that the chain begins.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task<Outcome<Done>> VerifyTrustAsync(Trust trust, Hash256 first, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(trust);
        return _chains.VerifyAsync(trust, first, cancellationToken);
    }

    private Refusal? CompareWithPin(DomainKeys keys)
    {
        if (Pins.Current.Domains.FirstOrDefault(pin => pin.Domain == keys.Id) is not { } pinned)
            return keys.Users is null
                ? null
                : Unverified.Because($"Domain {keys.Id} lists its users and is not pinned: pin its file ('vaultgrid pins add --domain')");
        if (keys.Users is null || keys.Terms.Origin != pinned.Origin)
            return Unverified.Because($"the grid shows another Domain {keys.Id} than the pinned one");
        return keys.Revision < pinned.Revision
            ? Unverified.Because($"the grid shows revision {keys.Revision} of Domain {keys.Id}, and the pins have {pinned.Revision}")
            : null;
    }
}
