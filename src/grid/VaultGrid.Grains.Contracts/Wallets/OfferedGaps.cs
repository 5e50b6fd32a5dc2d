using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>The gaps that a caller who signs by its own call may name. The members are those of <see cref="NonceGaps"/>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.gaps.v1")]
public sealed record OfferedGaps(
    [property: Id(0)] ImmutableArray<ulong> Nonces,
    [property: Id(1)] UInt256 Fee,
    [property: Id(2)] DateTimeOffset Until
);
