namespace VaultGrid.Client;

/// <summary>The account that a request would pay from, and whom it has paid. All of it is the grid's word.</summary>
/// <param name="Account">The account.</param>
/// <param name="Paid">The addresses of its final payments.</param>
/// <param name="IsComplete">False where only the newest payments were looked at.</param>
public sealed record PayerStatus(WalletAccountStatus Account, IReadOnlyList<string> Paid, bool IsComplete);
