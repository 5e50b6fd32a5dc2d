namespace VaultGrid.Chain.Evm;

// What has to be known of a transfer before its sender has the coin for it.
public sealed partial class EvmChain
{
    /// <summary>
    /// The <see cref="PreparedTransaction.MostFee"/> of a transfer now, whether or not its sender could pay that; <c>chain.reverted</c>
    /// where the transfer would fail.
    /// </summary>
    public async Task<Outcome<UInt256>> MostFeeOfTransferAsync(
        EthereumAddress from,
        EthereumAddress to,
        Asset asset,
        UInt256 amount,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(asset);

        // The coin is simulated with half of it: rollups want their data fee left over even in a simulation.
        var call = EvmCall.Transfer(from, to, asset, asset.Contract is null ? amount.Divide(2, out _) : amount);
        if (asset.Contract is not null && await TransferFaultAsync(call, from, asset, amount, cancellationToken) is { } fault)
            return fault;
        return (await PriceAsync(call, nonce: 0, Urgency.Normal, cancellationToken)).Then<UInt256>(priced => priced.MostFee);
    }
}
