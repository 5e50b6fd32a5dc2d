namespace VaultGrid.Chain.Evm;

/// <summary>For callers that take a transaction's nonce last.</summary>
public static class TransactionNonces
{
    /// <summary>The same transaction, of any type, at another nonce.</summary>
    public static EthereumTransaction WithNonce(this EthereumTransaction transaction, ulong nonce)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        if (transaction.Nonce == nonce)
            return transaction;

        // A typed transaction has its type before the list, and its chain before the nonce (EIP-2718).
        var before = transaction is LegacyTransaction or Eip155Transaction ? 0 : 1;
        var unsigned = transaction.EncodeUnsigned();
        RlpItem[] fields = [.. ((RlpItem.List)Rlp.Decode(unsigned.AsSpan(before)).Value).Items];
        fields[before] = RlpItem.Of(nonce);
        return EthereumTransaction.DecodeUnsigned([.. unsigned.AsSpan(0, before), .. RlpItem.ListOf(fields).Encode()]).Value;
    }

    /// <summary>
    /// The nonces of the authorisations by which a transaction sets its own sender's code. The chain counts each as a transaction.
    /// </summary>
    public static IReadOnlyList<ulong> AuthorisedNoncesOf(this EthereumTransaction transaction, EthereumAddress sender) =>
        [
            .. from authorization in (transaction as Eip7702Transaction)?.Authorizations ?? []
            where authorization.ChainId == 0 || authorization.ChainId == transaction.ChainNumber
            where authorization.RecoverAccount() is { Refusal: null } account && account.Value == sender
            select authorization.Nonce,
        ];
}
