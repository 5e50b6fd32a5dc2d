namespace VaultGrid.Chain.Bitcoin;

/// <summary>An output to one of an account's receiving addresses, however far beyond those that nodes watch.</summary>
/// <param name="Transaction">The transaction that has it.</param>
/// <param name="Output">Its place among the outputs.</param>
/// <param name="Index">The index of the address.</param>
public sealed record ReceivedOutput(ReadOnlyMemory<byte> Transaction, uint Output, uint Index);
