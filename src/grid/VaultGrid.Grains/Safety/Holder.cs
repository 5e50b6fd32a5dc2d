namespace VaultGrid.Grains.Safety;

/// <summary>A node that should hold a key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Lack">Why it doesn't count; null where it does.</param>
internal sealed record Holder(NodeId Node, Lack? Lack)
{
    /// <summary>True where it can take part in a signature now.</summary>
    public bool Serves => Lack is null or Safety.Lack.Unrecorded;
}

/// <summary>Why a node doesn't count as a holder.</summary>
internal enum Lack
{
    Silent,
    Held,
    Revoked,
    Expired,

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
