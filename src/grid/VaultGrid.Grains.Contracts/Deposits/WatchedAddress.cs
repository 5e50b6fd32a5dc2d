using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>An address whose movements are recorded for an account.</summary>
/// <param name="Account">The account.</param>
/// <param name="Chain">Its chain.</param>
/// <param name="Address">The address, in the chain's one spelling.</param>
/// <param name="Reference">The customer who was given it; null for one of the account's own.</param>
/// <param name="Path">Its path.</param>
/// <param name="FirstBlock">The block from which it is watched.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.address.v1")]
public sealed record WatchedAddress(
    [property: Id(0)] string Account,
    [property: Id(1)] string Chain,
    [property: Id(2)] string Address,
    [property: Id(3)] string? Reference,
    [property: Id(4)] string Path,
    [property: Id(5)] ulong FirstBlock
)
{
    /// <summary>
    /// True where the account of a user's own key must show that key before it announces deposits. Null in the rows of 0.3.0, whose
    /// readers rely on the events.
    /// </summary>
    [Id(6), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? NeedsProof { get; init; }

    /// <summary>True for a deposit address that the ledger doesn't have yet, and that nobody is given until it has.</summary>
    [Id(7), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? NeedsNote { get; init; }

    /// <summary>The coin that a screened account's own address had before its first block; null where that wasn't read.</summary>
    [Id(8), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UInt256? OpeningCoin { get; init; }
}

/// <summary>A page of an account's deposit addresses or deposits. The members are those of the SDK's queries; null fits all.</summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.filter.v1")]
public sealed record DepositFilter([property: Id(0)] string? After, [property: Id(1)] int Limit, [property: Id(2)] string? Reference)
{
    /// <summary>Only this address.</summary>
    [Id(3)]
    public string? Address { get; init; }

    /// <summary>Only deposits in this state.</summary>
    [Id(4)]
    public MovementState? State { get; init; }

    /// <summary>
    /// In the place of <see cref="State"/>: only the final deposits that screening holds (true), or that were returned (false).
    /// </summary>
    [Id(5)]
    public bool? IsHeld { get; init; }

    /// <summary>Of the held ones, only the blocked or the frozen. Null is for all others.</summary>
    [Id(6)]
    public ScreeningState? Hold { get; init; }
}
