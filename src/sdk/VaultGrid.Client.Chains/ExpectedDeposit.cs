namespace VaultGrid.Client;

/// <summary>What your own books say of a deposit. Take none of it from the event.</summary>
/// <param name="Address">The address that you stored for the customer.</param>
public sealed record ExpectedDeposit(string Address)
{
    /// <summary>The address that pays gas for sweeps. A top-up looks like a deposit, so its coin is never confirmed.</summary>
    public string? GasAccount { get; init; }
}
