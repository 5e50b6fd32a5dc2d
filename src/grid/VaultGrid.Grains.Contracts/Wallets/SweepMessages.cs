namespace VaultGrid.Grains;

/// <summary>One step of a pass over an account's deposits. The members are those of the SDK's <c>SweepOrder</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep-order.v1")]
public sealed record OrderSweeps(
    [property: Id(0)] string Caller,
    [property: Id(1)] string? To,
    [property: Id(2)] string? GasAccount,
    [property: Id(3)] ImmutableArray<LeastSweep> Thresholds,
    [property: Id(4)] int? FeeMultiple,
    [property: Id(5)] bool Retry,
    [property: Id(6)] string? After
);

/// <summary>The least amount of an asset that is swept, as it was written.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep-threshold.v1")]
public sealed record LeastSweep([property: Id(0)] string Asset, [property: Id(1)] string Amount);

/// <summary>A sweep with its payments, as far as they are ordered.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep-report.v1")]
public sealed record SweepReport([property: Id(0)] Sweep Sweep, [property: Id(1)] Payment? TopUp, [property: Id(2)] Payment? Transfer)
{
    /// <summary>The cases of its deposits, where its transfer waits for a sweeper who must check them.</summary>
    [Id(3)]
    public ImmutableList<ScreeningCase>? Clearances { get; init; }
}

/// <summary>What makes an order a sweep's top-up or transfer.</summary>
/// <param name="Sweep">The sweep's id.</param>
/// <param name="PayeePath">The payee's path, where it is an address of the same key.</param>
/// <param name="Coins">In Bitcoin, the coins to spend.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep-step.v1")]
public sealed record SweepStep(
    [property: Id(0)] string Sweep,
    [property: Id(1)] string? PayeePath,
    [property: Id(2)] ImmutableArray<DepositCoin> Coins
);

/// <summary>A Bitcoin deposit as a PSBT needs it.</summary>
/// <param name="Transaction">The transaction that paid it, without witnesses.</param>
/// <param name="Output">Which of its outputs.</param>
/// <param name="Index">The index of the receiving address.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.sweep-coin.v1")]
public sealed record DepositCoin(
    [property: Id(0)] ReadOnlyMemory<byte> Transaction,
    [property: Id(1)] uint Output,
    [property: Id(2)] uint Index
);
