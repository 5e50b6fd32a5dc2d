namespace VaultGrid.Grains;

/// <summary>What the books know of a deposit on which a person has decided, by a freeze or otherwise.</summary>
/// <param name="Revision">Counts its verdicts, from the first of a reviewer or administrator on.</param>
/// <param name="SweptTo">The payee of the sweep that had taken it when it was frozen; null within a Bitcoin account.</param>
/// <param name="IsSwept">True where that sweep's transfer was final.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.deposit-freeze.v1")]
public sealed record DepositFreeze([property: Id(0)] int Revision, [property: Id(1)] string? SweptTo, [property: Id(2)] bool IsSwept);

/// <summary>A person has decided on a deposit. Of two notes about one deposit, the higher revision stands.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.freeze.v1")]
public sealed record FreezeNote : WalletNote
{
    /// <summary>The deposit, which has a <see cref="Movement.Freeze"/>.</summary>
    [Id(0)]
    public required Movement Deposit { get; init; }
}
