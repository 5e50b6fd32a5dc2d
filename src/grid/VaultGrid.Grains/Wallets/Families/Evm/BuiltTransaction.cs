using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>An EVM transaction that its caller built, and the nonce that it must get, if any. The wallet changes nothing else.</summary>
internal sealed record BuiltTransaction(EthereumTransaction Transaction, ulong? Nonce) : CallerTransaction(Transaction.Data, Nonce)
{
    /// <summary>As <see cref="ChainLink.WithBuilt"/>.</summary>
    public static Outcome<Transfer> AddTo(Transfer transfer, OrderPayment order, WalletAccount account)
    {
        if (order.Transaction.Length > WalletLimits.Transaction)
            return new Refusal(RefusalCode.InputTooLarge, $"the wallet takes a transaction of at most {WalletLimits.Transaction} bytes");
        if (!order.CallerSigns || !order.Data.IsEmpty || order.Nonce < 0)
            return Malformed("an order with a transaction is signed by its caller, and has no call data and no negative nonce");
        if (!EthereumTransaction.DecodeUnsigned(order.Transaction.Span).Is(out var transaction, out var refusal))
            return refusal;
        if (transaction is Eip4844Transaction)
            return new Refusal(RefusalCode.InputUnsupported, "the wallet sends no transaction with blobs: use an address of its own");

        var isSame =
            account.Chain == $"eip155:{transaction.ChainNumber}"
            && transfer.To == (transaction.To?.ToString() ?? account.Address)
            && transfer.Asset.Contract is null
            && transfer.Amount == transaction.Value;
        return isSame
            ? transfer with
            {
                Built = new BuiltTransaction(transaction, (ulong?)order.Nonce),
            }
            : Malformed($"the transaction must be for {account.Chain}, with the order's payee as recipient and its amount as value");
    }

    /// <summary>The address of the contract that an account creates with a nonce.</summary>
    public static EthereumAddress ContractOf(EthereumAddress creator, ulong nonce) =>
        new(Keccak256.Hash(RlpItem.ListOf(RlpItem.Of(creator.AsSpan()), RlpItem.Of(nonce)).Encode()).AsSpan()[^EthereumAddress.Size..]);

    private static Refusal Malformed(string detail) => new(RefusalCode.InputMalformed, detail);
}
