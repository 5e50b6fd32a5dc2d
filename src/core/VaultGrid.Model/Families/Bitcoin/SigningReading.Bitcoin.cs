namespace VaultGrid.Model.Effects;

public sealed partial record SigningReading
{
    /// <summary>The parts of a Bitcoin transaction that its replacements must keep; null for anything else.</summary>
    internal PsbtLayout? Layout { get; init; }
}
