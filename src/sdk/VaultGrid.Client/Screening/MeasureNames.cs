namespace VaultGrid.Client;

/// <summary>The values of <see cref="ScreeningVerdict.Measure"/>.</summary>
internal static class MeasureNames
{
    public const string Block = "block";
    public const string Freeze = "freeze";

    public static string? Of(DepositMeasure measure) =>
        measure switch
        {
            DepositMeasure.Block => Block,
            DepositMeasure.Freeze => Freeze,
            _ => null,
        };

    /// <summary>Null for an unknown name.</summary>
    public static DepositMeasure? Parse(string? name) =>
        name switch
        {
            null => DepositMeasure.None,
            Block => DepositMeasure.Block,
            Freeze => DepositMeasure.Freeze,
            _ => null,
        };
}
