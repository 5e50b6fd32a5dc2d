namespace VaultGrid.Grains;

/// <summary>A sheet that is put before screeners, with what the silo knows about it.</summary>
[GenerateSerializer, Immutable, Alias("vg.screening.case.v1")]
public sealed record ScreeningCase
{
    /// <summary>Where it stands.</summary>
    [Id(0)]
    public required Screening Screening { get; init; }

    /// <summary>The bytes of the <see cref="ScreeningSheet"/>.</summary>
    [Id(1)]
    public required ReadOnlyMemory<byte> Sheet { get; init; }

    /// <summary>The key that it is about.</summary>
    [Id(2)]
    public required Hash256 Key { get; init; }

    /// <summary>The clusters that know that key's policy, and note the verdicts.</summary>
    [Id(3)]
    public required ImmutableArray<ClusterId> Clusters { get; init; }

    /// <summary>What it does, in words.</summary>
    [Id(4)]
    public required ImmutableArray<string> Effects { get; init; }

    /// <summary>The wallet's account, where it is a payment or deposit of one.</summary>
    [Id(5)]
    public string? Account { get; init; }

    /// <summary>The payment's id.</summary>
    [Id(6)]
    public string? Payment { get; init; }

    /// <summary>What the payment or request is for.</summary>
    [Id(7)]
    public string? Purpose { get; init; }

    /// <summary>The request that waits for it, where no payment of the wallet has asked.</summary>
    [Id(8)]
    public RequestId? Request { get; init; }

    /// <summary>The deposit. Its chain's watcher alone writes such a case.</summary>
    [Id(9)]
    public Movement? Deposit { get; init; }

    /// <summary>When nobody waits for a verdict any more; null for a deposit.</summary>
    [Id(10)]
    public DateTimeOffset? Expires { get; init; }

    /// <summary>Counts its changes. One is stored only by who knows the one before.</summary>
    [Id(11)]
    public long Version { get; init; }

    /// <summary>Of a sweep that waits, in listings alone: it is never stored, so a deposit that is frozen meanwhile drops out.</summary>
    [Id(20)]
    public SweepGrounds? Sweep { get; init; }

    /// <summary>Its place in listings, which are in the order of asking.</summary>
    public string Place() => FormattableString.Invariant($"{Screening.Asked.ToUnixTimeMilliseconds():D15}-{Screening.Id}");
}
