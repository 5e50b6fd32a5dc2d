namespace VaultGrid.Grains;

/// <summary>Payouts that are approved together, as they were ordered. Each is a <see cref="Payment"/>, which has its state.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.batch.v1")]
public sealed record PayoutBatch
{
    /// <summary>The account that pays.</summary>
    [Id(0)]
    public required string Account { get; init; }

    /// <summary>The caller's name for it.</summary>
    [Id(1)]
    public required string Id { get; init; }

    /// <summary>The hash of its order, by which a repetition is known.</summary>
    [Id(2)]
    public required Hash256 Order { get; init; }

    /// <summary>The number of its first payout. The others follow without a gap.</summary>
    [Id(3)]
    public required long First { get; init; }

    /// <summary>How many payouts it was ordered with.</summary>
    [Id(4)]
    public required int Count { get; init; }

    /// <summary>What it is for.</summary>
    [Id(5)]
    public required string Purpose { get; init; }

    /// <summary>The request that administrators approve.</summary>
    [Id(6)]
    public required RequestId RequestId { get; init; }

    /// <summary>That request's bytes, which are stored here before they are filed; empty where one payout carries all.</summary>
    [Id(7)]
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>The items that it names.</summary>
    [Id(8)]
    public ReadOnlyMemory<byte> Document { get; init; }

    /// <summary>What fees are in.</summary>
    [Id(9)]
    public required AssetUnit Coin { get; init; }

    /// <summary>Who ordered it.</summary>
    [Id(10)]
    public required string Caller { get; init; }

    /// <summary>When it was ordered.</summary>
    [Id(11)]
    public required DateTimeOffset Ordered { get; init; }
}

/// <summary>The batch that a payment is a payout of.</summary>
/// <param name="Id">The batch's id.</param>
/// <param name="Request">The request that gathers the batch's approvals.</param>
/// <param name="Carrier">The payout that has the transaction and its fee, where all share one.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.batch-place.v1")]
public sealed record BatchPlace([property: Id(0)] string Id, [property: Id(1)] RequestId Request, [property: Id(2)] string? Carrier);

/// <summary>A batch with its payouts in order, without transactions' and requests' bytes.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.batch-report.v1")]
public sealed record BatchReport([property: Id(0)] PayoutBatch Batch, [property: Id(1)] ImmutableArray<Payment> Payouts);

/// <summary>Orders a batch for a caller. The members are those of the SDK's <c>BatchOrder</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.batch-order.v1")]
public sealed record OrderBatch(
    [property: Id(0)] string Id,
    [property: Id(1)] ImmutableArray<OrderPayout> Payouts,
    [property: Id(2)] string Caller,
    [property: Id(3)] string? Purpose,
    [property: Id(4)] string? FeeCeiling,
    [property: Id(5)] DateTimeOffset? Expires,
    [property: Id(6)] bool Unlisted,
    [property: Id(7)] bool RaiseFees
)
{
    /// <summary>True has its request name the lower nonces that are not signed, its own among them.</summary>
    [Id(50)]
    public bool FillGaps { get; init; }
}

/// <summary>One payout of an order. The members are those of the SDK's <c>Payout</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.payout-order.v1")]
public sealed record OrderPayout(
    [property: Id(0)] string Id,
    [property: Id(1)] string To,
    [property: Id(2)] string Amount,
    [property: Id(3)] string? Asset,
    [property: Id(4)] string? Purpose
);
