namespace VaultGrid.Client;

// Chains of Trusts, and Domains that list their users.
public sealed partial record PinSet
{
    /// <summary>The lineages of Trusts under which Domains are taken by id.</summary>
    public required IReadOnlyList<ChainPin> Chains { get; init; }

    /// <summary>The Domains that list their users.</summary>
    public required IReadOnlyList<DomainPin> Domains { get; init; }

    /// <summary>These pins with a lineage, in place of any other of its id.</summary>
    /// <param name="chain">The lineage.</param>
    /// <param name="first">The hash of its first Trust, from a source that you trust.</param>
    public PinSet WithChain(TrustId chain, Hash256 first) =>
        this with
        {
            Chains = [.. Chains.Where(pin => pin.Chain != chain).Append(new ChainPin(chain, first)).OrderBy(pin => pin.Chain.Value)],
        };

    /// <summary>These pins with a Domain from a source that you trust. One that lists no users needs no pin but its lineage's.</summary>
    public PinSet WithDomain(DomainKeys keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        var next = new DomainPin(keys.Id, keys.Terms.Origin, keys.Revision);
        if (
            keys.Users is null
            || Domains.Any(pin => pin.Domain == next.Domain && pin.Origin == next.Origin && pin.Revision >= next.Revision)
        )
            return this;
        return this with { Domains = [.. Domains.Where(pin => pin.Domain != keys.Id).Append(next).OrderBy(pin => pin.Domain.Value)] };
    }
}

/// <summary>A lineage of Trusts.</summary>
/// <param name="Chain">Its id, which anybody can give to another lineage.</param>
/// <param name="First">The hash of its first Trust.</param>
public sealed record ChainPin(TrustId Chain, Hash256 First);

/// <summary>A Domain that lists its users.</summary>
/// <param name="Domain">Its id.</param>
/// <param name="Origin">Its <see cref="DomainTerms.Origin"/>.</param>
/// <param name="Revision">The newest revision that was seen.</param>
public sealed record DomainPin(DomainId Domain, Hash256 Origin, ulong Revision);
