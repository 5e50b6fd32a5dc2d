using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>
/// Stands in for the two pieces of creation code with which the client reads many balances in one call. They are known by their hashes, so
/// a change to either fails the contract tests until it is made here too.
/// </summary>
internal static class BalanceReaders
{
    private static readonly Code Balances = new(26, "0xe748d96d3c381f6baadd34343bd84e3162a74abf075f2843000ab9f5125fe0eb");
    private static readonly Code Holdings = new(679, "0x466c1bd1f1ebe9363ab50b0c6342dfda883fbffa9011b0c3a04b5db37828733c");

    public static byte[] Run(byte[] creation, EvmState state)
    {
        if (Balances.ArgumentsIn(creation) is { } addresses)
            return [.. addresses.SelectMany(address => Word(state.BalanceOf(AddressOf(address))))];

        // The array's offset and length stand before its items.
        if (Holdings.ArgumentsIn(creation) is not [var asset, _, _, .. var holders])
            throw EvmErrors.NoStandIn();
        var isToken = AddressOf(asset) == EvmToken.Address;
        if (!isToken && !AddressOf(asset).IsZero)
            throw EvmErrors.Reverted();
        return [.. Word(0), .. Word(holders.Aggregate(BigInteger.Zero, (sum, one) => sum + state.BalanceOf(AddressOf(one), isToken)))];
    }

    private sealed record Code(int Length, string Sha256)
    {
        public byte[][]? ArgumentsIn(byte[] creation) =>
            creation.Length >= Length && Hash256.Sha256(creation.AsSpan(0, Length)).ToString() == Sha256
                ? [.. creation[Length..].Chunk(WordSize)]
                : null;
    }
}
