namespace VaultGrid.Crypto.Ethereum;

/// <summary>What a transaction says besides what it lets happen, for a person who is to approve it.</summary>
public static class TransactionTerms
{
    /// <summary>Its form, chain, recipient, value, access list, gas, fee, nonce, and the hash that is signed.</summary>
    public static IReadOnlyList<SummaryLine> Of(EthereumTransaction transaction)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        return [.. Network(transaction), .. Payment(transaction), .. Details(transaction)];
    }

    internal static IEnumerable<SummaryLine> Network(EthereumTransaction transaction) =>
        [new("transaction", Form(transaction)), new("chain", transaction.ChainNumber is { } number ? EthereumChain.Label(number) : "any")];

    internal static IEnumerable<SummaryLine> Payment(EthereumTransaction transaction) =>
        [new("to", transaction.To?.ToString() ?? "contract creation"), new("value", Coins(transaction, transaction.Value))];

    internal static IEnumerable<SummaryLine> Details(EthereumTransaction transaction)
    {
        if (transaction.Accesses is { Count: > 0 } list)
            yield return new("access list", $"{list.Count} addresses, {list.Sum(entry => entry.StorageKeys.Count)} storage keys");
        yield return new("gas limit", $"{transaction.GasLimit}");
        yield return GasPrice(transaction);
        if (transaction is Eip4844Transaction blobs)
            yield return BlobPrice(blobs);
        yield return new("fee at most", transaction.FeeLimit is { } maxFee ? Coins(transaction, maxFee) : "more than 2^256 wei");
        yield return new("nonce", $"{transaction.Nonce}");
        yield return new("signing hash", transaction.SigningHash.ToString());
    }

    private static string Form(EthereumTransaction transaction) =>
        transaction switch
        {
            LegacyTransaction => "legacy, without chain id",
            Eip155Transaction => "legacy (EIP-155)",
            Eip2930Transaction => "type 1 (EIP-2930)",
            Eip1559Transaction => "type 2 (EIP-1559)",
            Eip4844Transaction => "type 3 (EIP-4844)",
            Eip7702Transaction => "type 4 (EIP-7702)",
            _ => throw new InvalidOperationException("A transaction of a form that has no summary."),
        };

    private static SummaryLine GasPrice(EthereumTransaction transaction) =>
        transaction is FeeMarketTransaction fees
            ? new("max fee per gas", $"{Gwei(fees.MaxFeePerGas)}, of which priority at most {Gwei(fees.MaxPriorityFeePerGas)}")
            : new("gas price", Gwei(transaction.GasPriceLimit));

    private static SummaryLine BlobPrice(Eip4844Transaction blobs) =>
        new(
            "max fee per blob gas",
            $"{Gwei(blobs.MaxFeePerBlobGas)}, for {blobs.BlobVersionedHashes.Count} of {Eip4844Transaction.GasPerBlob}"
        );

    private static string Coins(EthereumTransaction transaction, UInt256 wei) =>
        $"{EtherAmount.ToEther(wei)} {EthereumChain.CoinOf(transaction.ChainNumber)}";

    private static string Gwei(UInt256 wei) => $"{EtherAmount.ToGwei(wei)} gwei";
}
