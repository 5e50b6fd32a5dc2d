namespace VaultGrid.Grains;

/// <summary>How a <see cref="TotalShortage"/> is stored, and travels between grains.</summary>
[GenerateSerializer, Immutable, Alias("vg.answer.total.v1")]
public readonly record struct TotalShortageSurrogate(
    [property: Id(0)] string Unit,
    [property: Id(1)] string Needed,
    [property: Id(2)] string Available,
    [property: Id(3)] string Limit,
    [property: Id(4)] string Period,
    [property: Id(5)] bool OnFees,
    [property: Id(6)] bool NeedsAllHolders,
    [property: Id(7)] string? Note
);

/// <summary>Serialises <see cref="TotalShortage"/> for Orleans, which the core does not reference.</summary>
[RegisterConverter]
public sealed class TotalShortageConverter : IConverter<TotalShortage, TotalShortageSurrogate>
{
    /// <inheritdoc/>
    public TotalShortage ConvertFromSurrogate(in TotalShortageSurrogate surrogate) =>
        new(
            surrogate.Unit,
            surrogate.Needed,
            surrogate.Available,
            surrogate.Limit,
            surrogate.Period,
            surrogate.OnFees,
            surrogate.NeedsAllHolders,
            surrogate.Note
        );

    /// <inheritdoc/>
    public TotalShortageSurrogate ConvertToSurrogate(in TotalShortage value) =>
        new(value.Unit, value.Needed, value.Available, value.Limit, value.Period, value.OnFees, value.NeedsAllHolders, value.Note);
}
