namespace VaultGrid.Chain.Bitcoin;

/// <summary>One payment of a transaction.</summary>
/// <param name="Script">Who gets it: the script of an address.</param>
/// <param name="Amount">Its satoshi.</param>
public sealed record Payee(LockingScript Script, ulong Amount);
