namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// The fields of each form of transaction, in the order of its encoding: initialisers run in the order in which they are written.
/// </summary>
internal static class TransactionForms
{
    /// <summary>How many fields a type has before its signature, and what reads them; null for a type that isn't known.</summary>
    internal static (int Count, Func<ITransactionFields, EthereumTransaction> Read)? Of(ulong type) =>
        type switch
        {
            Eip2930Transaction.Type => (8, Eip2930),
            Eip1559Transaction.Type => (9, Eip1559),
            Eip4844Transaction.Type => (11, Eip4844),
            Eip7702Transaction.Type => (10, Eip7702),
            _ => null,
        };

    internal static LegacyTransaction Legacy(ITransactionFields fields) =>
        new()
        {
            Nonce = fields.Small("nonce"),
            GasPrice = fields.Number("gasPrice"),
            GasLimit = fields.Small("gas"),
            To = fields.Recipient(),
            Value = fields.Number("value"),
            Data = fields.Data(),
        };

    internal static Eip155Transaction Bound(LegacyTransaction bare, ulong chainId) =>
        new()
        {
            ChainId = chainId,
            Nonce = bare.Nonce,
            GasPrice = bare.GasPrice,
            GasLimit = bare.GasLimit,
            To = bare.To,
            Value = bare.Value,
            Data = bare.Data,
        };

    private static Eip2930Transaction Eip2930(ITransactionFields fields) =>
        new()
        {
            ChainId = fields.Small("chainId"),
            Nonce = fields.Small("nonce"),
            GasPrice = fields.Number("gasPrice"),
            GasLimit = fields.Small("gas"),
            To = fields.Recipient(),
            Value = fields.Number("value"),
            Data = fields.Data(),
            AccessList = fields.AccessList(),
        };

    private static Eip1559Transaction Eip1559(ITransactionFields fields) =>
        new()
        {
            ChainId = fields.Small("chainId"),
            Nonce = fields.Small("nonce"),
            MaxPriorityFeePerGas = fields.Number("maxPriorityFeePerGas"),
            MaxFeePerGas = fields.Number("maxFeePerGas"),
            GasLimit = fields.Small("gas"),
            To = fields.Recipient(),
            Value = fields.Number("value"),
            Data = fields.Data(),
            AccessList = fields.AccessList(),
        };

    private static Eip4844Transaction Eip4844(ITransactionFields fields) =>
        new()
        {
            ChainId = fields.Small("chainId"),
            Nonce = fields.Small("nonce"),
            MaxPriorityFeePerGas = fields.Number("maxPriorityFeePerGas"),
            MaxFeePerGas = fields.Number("maxFeePerGas"),
            GasLimit = fields.Small("gas"),
            To = fields.Recipient(),
            Value = fields.Number("value"),
            Data = fields.Data(),
            AccessList = fields.AccessList(),
            MaxFeePerBlobGas = fields.Number("maxFeePerBlobGas"),
            BlobVersionedHashes = fields.Hashes("blobVersionedHashes"),
        };

    private static Eip7702Transaction Eip7702(ITransactionFields fields) =>
        new()
        {
            ChainId = fields.Small("chainId"),
            Nonce = fields.Small("nonce"),
            MaxPriorityFeePerGas = fields.Number("maxPriorityFeePerGas"),
            MaxFeePerGas = fields.Number("maxFeePerGas"),
            GasLimit = fields.Small("gas"),
            To = fields.Recipient(),
            Value = fields.Number("value"),
            Data = fields.Data(),
            AccessList = fields.AccessList(),
            Authorizations = fields.Authorizations(),
        };
}
