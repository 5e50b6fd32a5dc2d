using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains;

/// <summary>Final deposits on their way from their addresses. Its top-up and its transfer are payments, which have all the rest.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep.v1")]
public sealed record Sweep
{
    /// <summary>The account whose deposits it moves.</summary>
    [Id(0)]
    public required string Account { get; init; }

    /// <summary>Made of its deposits. Its transfer has the same id.</summary>
    [Id(1)]
    public required string Id { get; init; }

    /// <summary>Its place among the account's sweeps, from 1.</summary>
    [Id(2)]
    public required long Number { get; init; }

    /// <summary>What a later try has in common with it: address and asset, or in Bitcoin the first deposit.</summary>
    [Id(3)]
    public required string Place { get; init; }

    /// <summary>Where it stands.</summary>
    [Id(4)]
    public SweepState State { get; init; }

    /// <summary>What it waits for, or why it failed.</summary>
    [Id(5)]
    public string? Detail { get; init; }

    /// <summary>What it moves.</summary>
    [Id(6)]
    public required AssetUnit Asset { get; init; }

    /// <summary>The sum of its deposits, in smallest units.</summary>
    [Id(7)]
    public required UInt256 Amount { get; init; }

    /// <summary>The ids of its deposits.</summary>
    [Id(8)]
    public required ImmutableArray<string> Deposits { get; init; }

    /// <summary>The account that makes the transfer: on an EVM chain that of the deposit address.</summary>
    [Id(9)]
    public required string Payer { get; init; }

    /// <summary>The deposit address on an EVM chain.</summary>
    [Id(10)]
    public string? From { get; init; }

    /// <summary>That address's path.</summary>
    [Id(11)]
    public string? Path { get; init; }

    /// <summary>The account that was asked for its top-up.</summary>
    [Id(12)]
    public string? GasAccount { get; init; }

    /// <summary>True where a top-up was spent on a try that failed, so that no later try gets one.</summary>
    [Id(13)]
    public bool IsOutOfTopUps { get; init; }

    /// <summary>True where it failed in a way that another try would repeat. Only an order with a retry begins one.</summary>
    [Id(14)]
    public bool IsHeld { get; init; }

    /// <summary>When it began.</summary>
    [Id(15)]
    public required DateTimeOffset Begun { get; init; }

    /// <summary>What screening kept of its asset at its address, in words; else null.</summary>
    [Id(16), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? LeftOut { get; init; }

    /// <summary>True where it changes no more.</summary>
    public bool HasEnded() => State is SweepState.Final or SweepState.Failed;

    /// <summary>The id of its top-up among the gas account's payments.</summary>
    public string TopUpId() => $"{Id}-gas";
}

/// <summary>Where a sweep stands.</summary>
[GenerateSerializer, Alias("vg.wallet.sweep-state.v1")]
public enum SweepState
{
    /// <summary>Its transfer is to be ordered, or is under way.</summary>
    Moving = 0,

    /// <summary>Its address lacks the coin for the fee.</summary>
    Gas = 1,

    /// <summary>Its transfer is final.</summary>
    Final = 2,

    /// <summary>It has given its deposits back.</summary>
    Failed = 3,
}
