using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>A call of <c>eth_signTransaction</c> or <c>eth_sendTransaction</c>, with the account and the chain that it is for.</summary>
internal sealed class AccountCall(RpcCall rpc, AgentChain chain, EthereumAccount account, TransactionCall transaction)
{
    private Task<RpcResult<EthereumTransaction>>? _priced;

    public RpcCall Rpc { get; } = rpc;

    public AgentChain Chain => chain;

    public EthereumAccount Account { get; private set; } = account;

    public TransactionCall Transaction => transaction;

    /// <inheritdoc cref="RpcCall.Purpose"/>
    public string Purpose { get; set; } = rpc.Purpose;

    /// <summary>The nonce of the send whose approval the call waits for; null at its first try.</summary>
    public ulong? AwaitedNonce { get; private set; }

    /// <summary>True if the nonce that it gives is a count that a waiting payment has taken.</summary>
    public bool TakesFreeNonce { get; set; }

    /// <summary>Readies the call for another try, which is priced anew if it needs a price.</summary>
    public void Await(ulong nonce) => (AwaitedNonce, Purpose, _priced) = (nonce, Rpc.Purpose, null);

    /// <summary>Takes the key's newest policy.</summary>
    public void Follow(KeyCatalogue keys) => Account = Account with { Key = keys.Current(Account.Key) };

    /// <summary>The transaction with gas and fees, and with nonce 0 unless the call has one. The node is asked once.</summary>
    public Task<RpcResult<EthereumTransaction>> PriceAsync() => _priced ??= TransactionPricing.PriceAsync(chain, transaction, Rpc.Aborted);
}
