namespace VaultGrid.Grains;

/// <summary>What the books know of a deposit that is or was frozen.</summary>
/// <param name="Revision">Counts the changes of its screening's state, from the first freeze on.</param>
/// <param name="SweptTo">The payee of the sweep that had taken it when it was frozen; null within a Bitcoin account.</param>
/// <param name="IsSwept">True where that sweep's transfer was final.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.deposit-freeze.v1")]
public sealed record DepositFreeze([property: Id(0)] int Revision, [property: Id(1)] string? SweptTo, [property: Id(2)] bool IsSwept);

/// <summary>A deposit was frozen, or decided since. Of two notes about one deposit, the higher revision stands.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.freeze.v1")]
public sealed record FreezeNote : WalletNote
{
    /// <summary>The deposit, which has a <see cref="Movement.Freeze"/>.</summary>
    [Id(0)]
    public required Movement Deposit { get; init; }
}
