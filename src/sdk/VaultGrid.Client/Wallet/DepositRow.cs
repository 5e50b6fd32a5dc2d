namespace VaultGrid.Client;

/// <summary>A statement's line for a deposit.</summary>
/// <param name="Deposit">The deposit.</param>
/// <param name="Booked">When the wallet recorded the line.</param>
/// <param name="Reverses">True where it takes back an earlier line, whose block the chain has lost.</param>
internal sealed record DepositRow(DepositStatus Deposit, DateTimeOffset Booked, bool Reverses)
{
    // Not "final", which programs take for a payment that was paid.
    public string State =>
        Reverses ? "lost"
        : Deposit.State is DepositStates.Held or DepositStates.Returned or DepositStates.Blocked or DepositStates.Frozen ? Deposit.State
        : "deposit";

    /// <summary>A deposit's lines, newest first. One that has never been final has none.</summary>
    public static IEnumerable<DepositRow> Of(DepositStatus deposit)
    {
        if (deposit.Finalised is not { } credited)
            yield break;
        if (deposit.State == DepositStates.Lost)
            yield return new(deposit, deposit.Changed, Reverses: true);
        yield return new(deposit, credited, Reverses: false);
    }
}
