using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>An account's deposits of one asset that screening holds at one place, for one reason.</summary>
/// <param name="Account">The account whose deposits they are.</param>
/// <param name="Asset">Their asset.</param>
/// <param name="Kind">Why they are held.</param>
/// <param name="Deposits">How many they are.</param>
/// <param name="Amount">Their sum, in smallest units.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.held-sum.v1")]
public sealed record HeldSum(
    [property: Id(0)] string Account,
    [property: Id(1)] AssetUnit Asset,
    [property: Id(2)] HoldKind Kind,
    [property: Id(3)] long Deposits,
    [property: Id(4)] UInt256 Amount
);

/// <summary>All that screening holds at one place.</summary>
/// <param name="Name">An address, or a name for several.</param>
/// <param name="Version">Rises whenever a deposit joins or leaves a sum.</param>
/// <param name="Sums">None is empty.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.held-place.v1")]
public sealed record HeldPlace(
    [property: Id(0)] string Name,
    [property: Id(1)] long Version,
    [property: Id(2)] ImmutableList<HeldSum> Sums
);

/// <summary>Why a deposit's amount must stay. Rows store these names.</summary>
[GenerateSerializer, Alias("vg.screening.hold-kind.v1")]
public enum HoldKind
{
    /// <summary>It is screened once its block is final.</summary>
    Seen = 0,

    /// <summary>It waits for a verdict, or was refused.</summary>
    Held = 1,

    /// <summary>It is blocked.</summary>
    Blocked = 2,

    /// <summary>It is frozen at its address.</summary>
    Frozen = 3,

    /// <summary>It was frozen after a sweep or payment had taken it, so it is no coin of its own any more.</summary>
    Moved = 4,
}
