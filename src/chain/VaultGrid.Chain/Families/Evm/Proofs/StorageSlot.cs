namespace VaultGrid.Chain.Evm;

/// <summary>Where Solidity keeps a contract's variables.</summary>
public static class StorageSlot
{
    /// <summary>The slot with a number, from 0.</summary>
    public static Hash256 At(ulong number) => Abi.Word(number);

    /// <summary>Where the mapping at <paramref name="slot"/> has the value for a key of one word.</summary>
    public static Hash256 OfMapping(Hash256 slot, Hash256 key) => new(Keccak256.Hash([.. key.AsSpan(), .. slot.AsSpan()]));

    /// <summary>Where the items of the array at <paramref name="slot"/> begin, or bytes that are longer than 31.</summary>
    public static Hash256 OfData(Hash256 slot) => new(Keccak256.Hash(slot.AsSpan()));

    /// <summary>A later slot, such as that of a struct's member.</summary>
    public static Hash256 Plus(Hash256 slot, ulong offset) => Abi.Word(UInt256.FromBigEndian(slot.AsSpan()).Plus(offset));
}
