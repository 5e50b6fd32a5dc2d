using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>One payout of a transaction that an account's key has sent, and that no payment of the wallet explains.</summary>
/// <param name="Hash">The transaction.</param>
/// <param name="Index">Its place among that transaction's payouts.</param>
/// <param name="Terms">What it paid.</param>
/// <param name="Nonce">The transaction's nonce, where the chain has nonces.</param>
/// <param name="Fee">What the chain took for the whole transaction.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.stranger.v1")]
public sealed record Stranger(
    [property: Id(0)] string Hash,
    [property: Id(1)] int Index,
    [property: Id(2)] PaidTerms Terms,
    [property: Id(3)] ulong? Nonce,
    [property: Id(4)] UInt256 Fee
)
{
    /// <summary>True once it is known which order it paid, or that it paid none.</summary>
    [Id(5)]
    public bool IsExplained { get; init; }

    /// <summary>The id that it was adopted as.</summary>
    [Id(6)]
    public string? PaidId { get; init; }

    /// <summary>The id of the first order that it has held back.</summary>
    [Id(7)]
    public string? HeldId { get; init; }

    /// <summary>What it is stored and listed by.</summary>
    public string Place() => FormattableString.Invariant($"{Hash}-{Index:D5}");
}

/// <summary>All that a chain shows of an order.</summary>
/// <param name="To">Who is paid.</param>
/// <param name="Contract">The token; null for the chain's coin.</param>
/// <param name="Amount">How much, in smallest units.</param>
/// <param name="Call">The hash of call data that is no token's transfer.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.paid.v1")]
public sealed record PaidTerms(
    [property: Id(0)] string To,
    [property: Id(1)] string? Contract,
    [property: Id(2)] UInt256 Amount,
    [property: Id(3)] Hash256? Call = null
);

/// <summary>Consecutive nonces, with both ends.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.nonces.v1")]
public sealed record NonceRun([property: Id(0)] ulong First, [property: Id(1)] ulong Last);
