using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// <c>eth_signTransaction</c>. It reserves no nonce, since nobody knows whether the transaction will be sent. A call that is complete asks
/// no node and writes no file. Thread-safe.
/// </summary>
internal sealed class TransactionSigner(AgentCore core, AccountSenders senders, RecentPayments recent)
{
    private const int RememberedLimit = 8192;

    // The approved transactions that callers have got, by the name under which their requests were filed.
    private readonly RecentlyUsed<Hash256, EthereumTransaction> _handedOut = new(RememberedLimit);

    public async Task<RpcResult<JsonNode?>> SignAsync(AccountCall call)
    {
        if (!(await call.PriceAsync()).Is(out var transaction, out var error))
            return error;
        if (call.Transaction.Nonce is null)
        {
            if (!senders.Of(call.Chain, call.Account.Address).Is(out var sender, out var refusal))
                return refusal;
            if (!(await sender.NextNonceAsync(transaction)).Is(out var nonce, out refusal))
                return refusal;
            transaction = transaction.WithNonce(nonce);
        }

        // With another nonce it is another payment: both could be mined.
        var name = Hash256.Of(
            "ethereum-sign",
            RlpItem.ListOf(RlpItem.Of(call.Transaction.Intent.AsSpan()), RlpItem.Of(transaction.Nonce)).Encode()
        );
        if (!(await SignAsync(call, name, call.Account.InputOf(transaction))).Is(out var result, out var refused))
            return refused;
        return result is SignResult.AwaitingApproval request
            ? RpcError.Of(request)
            : RpcResult.Bytes(((SignResult.Signed)result).Transaction!.Value.Span);
    }

    private async Task<Outcome<SignResult>> SignAsync(AccountCall call, Hash256 name, SignInput input)
    {
        var (key, aborted) = (call.Account.Key, call.Rpc.Aborted);

        // Whoever has the signature and asks with other fees wants to replace that transaction.
        if (_handedOut.TryFind(name, out var earlier) && call.Transaction.Reprices(earlier) && _handedOut.TryRemove(name, out _))
            core.Requests.Forget(key, name.AsSpan());

        if (call.Account.TakesOwnCalls && !core.Requests.Has(key, name.AsSpan()))
        {
            var own = await core.SignByOwnCallAsync(key, input, aborted);
            if (own.Refusal is not { } refusal || !call.Account.MayBeApproved(refusal))
                return own;
        }

        call.Rpc.Delivery.HoldUp();
        var attended = await core.SignAttendedAsync(key, name.ToArray(), input, recent.PurposeOf(call), aborted);
        if (attended.Is(out var result, out _) && result is SignResult.Signed { Transaction: { } raw })
        {
            var signed = EthereumTransaction.DecodeSigned(raw.Span).Value;
            _handedOut.Set(name, signed.Transaction);
            recent.Note(call.Transaction.Intent, signed.Hash, wasApproved: true);
        }

        return attended;
    }
}
