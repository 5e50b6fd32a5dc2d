namespace VaultGrid.Grains.Safety;

/// <summary>A node that should hold a key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Lack">What is wrong with it; null for nothing.</param>
internal sealed record Holder(NodeId Node, Lack? Lack)
{
    /// <summary>True where it makes up for the loss of another. Expired lists stop every key alike, and lose none.</summary>
    public bool Counts => Lack is null or Safety.Lack.Lists;

    /// <summary>True where it runs and has its part, and signs now or after the routine.</summary>
    public bool HasPart => Counts || Lack is Safety.Lack.Unrecorded or Safety.Lack.Expired;
}

/// <summary>What is wrong with a holder.</summary>
internal enum Lack
{
    Silent,
    Held,
    Revoked,

    /// <summary>Its certificate has expired, and nothing else is known to be wrong.</summary>
    Expired,

    /// <summary>The same for revocation lists.</summary>
    Lists,

    /// <summary>Another enclave stands in the holder's place, or it has left its cluster.</summary>
    Replaced,
    NoCopy,
    NoShare,

    /// <summary>
    /// It has its share, but the version names the device that it replaced. Clients and new holders believe a version only by the
    /// enclaves that it names, so this one can't make up for the loss of another.
    /// </summary>
    Unrecorded,
}
