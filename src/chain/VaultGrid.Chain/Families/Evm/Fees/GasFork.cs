namespace VaultGrid.Chain.Evm;

/// <summary>A fork that reprices gas. Headers tell whether a chain has it, so no date is kept.</summary>
/// <param name="HeaderMember">What headers have from this fork on.</param>
/// <param name="FreshSlot">The gas for filling an empty slot of storage.</param>
/// <param name="GasPerByte">The least gas for a byte of data.</param>
/// <param name="MaxCreationLength">The most bytes of a creation's code.</param>
internal sealed record GasFork(string HeaderMember, ulong FreshSlot, ulong GasPerByte, int MaxCreationLength)
{
    /// <summary>EIP-7928 for the header; EIP-8037 and 8038 for a slot's state, write and access; then EIP-7976 and 7954.</summary>
    public static GasFork Glamsterdam { get; } =
        new("blockAccessListHash", FreshSlot: 97_920 + 10_000 + 3_000, GasPerByte: 64, MaxCreationLength: 131_072);

    /// <summary>
    /// False where the chain refuses a transaction for its gas or its size. Only a block bounds gas from above, since gas for new state
    /// doesn't count towards a transaction's cap. <paramref name="cheapest"/> is what nodes estimate for doing nothing (EIP-2780).
    /// </summary>
    public bool MayTake(EthereumTransaction transaction, Gas cheapest)
    {
        var basic = transaction is { Value.IsZero: true, To: not null } ? cheapest : Gas.PlainTransfer;
        return transaction.GasLimit >= basic.Units + (GasPerByte * (ulong)transaction.Data.Length)
            && (transaction.To is not null || transaction.Data.Length <= MaxCreationLength);
    }
}
