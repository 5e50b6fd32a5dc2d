namespace VaultGrid.Chain.Evm;

// What many addresses hold together.
public sealed partial class EvmChain
{
    // The creation code stays below 48 KiB (EIP-3860), and a token behind a proxy takes less than 10 million gas.
    private const int HoldersInCall = 1000;

    private static readonly Lazy<byte[]> HoldingsCode = new(() =>
    {
        using var file = new StreamReader(typeof(EvmChain).Assembly.GetManifestResourceStream("Holdings.bin")!);
        return Convert.FromHexString(file.ReadToEnd().Trim());
    });

    /// <summary>
    /// The sum of the balances of many addresses, in smallest units. It takes one <c>eth_call</c> for each 1,000 addresses, and no contract
    /// on the chain. Name the block by its number, or the calls may see different ones.
    /// </summary>
    /// <remarks>A token that reverts or returns nothing is refused with <c>chain.reverted</c> or <c>chain.unknown</c>.</remarks>
    public async Task<Outcome<UInt256>> HoldingsAsync(
        IReadOnlyCollection<EthereumAddress> holders,
        Asset asset,
        BlockTag at,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(holders);
        ArgumentNullException.ThrowIfNull(asset);
        var total = UInt256.Zero;
        foreach (var some in holders.Chunk(HoldersInCall))
        {
            var asked = some is [var only]
                ? BalanceAsync(only, asset, at, cancellationToken)
                : SumAsync(some, asset, at, cancellationToken);
            if (!(await asked).Is(out var sum, out var refusal))
                return refusal;
            total = total.Plus(sum);
        }

        return total;
    }

    private async Task<Outcome<UInt256>> SumAsync(EthereumAddress[] holders, Asset asset, BlockTag at, CancellationToken cancellationToken)
    {
        var token = asset.Contract is { } contract ? (AbiArgument)contract : 0UL;
        byte[] creation = [.. HoldingsCode.Value, .. Abi.Encode(token, AbiArgument.Array([.. holders.Select(one => (AbiArgument)one)]))];
        return (await CallAsync(new EvmCall(null, creation), at, cancellationToken)).Then<UInt256>(result =>
            result.Length == 2 * UInt256.Size
                ? UInt256.FromBigEndian(result.AsSpan(UInt256.Size))
                : new Refusal(
                    RefusalCode.ChainRefused,
                    "the blockchain nodes don't run an eth_call without a recipient, which sums the balances"
                )
        );
    }
}
