using System.Buffers.Binary;
using System.Text;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Wallets;

/// <summary>
/// Keeps a relay from having an id paid twice, by reporting a signed call as failed. A further transaction for an id is signed only if it
/// has the nonce of each earlier one, or a final block of the agent's own node has used that nonce for something else. Thread-safe.
/// </summary>
internal sealed class SecondCallGuard(Ethereum.ChainPin pin, string directory, TimeProvider time, Action<string> log)
{
    private const string EvmPrefix = "eip155:";
    private const string WayOut = "if an explorer shows that something else has used that nonce, you can also order under a new id";

    // Beyond the states that a full node keeps.
    private const uint MaxBlocksRead = 2048;

    private readonly Lock _lock = new();
    private readonly CallJournal _journal = new(directory, time);
    private readonly HashSet<string> _unguarded = [];
    private readonly RecentlyUsed<UInt128, string> _warned = new(capacity: 10_000);

    /// <summary>True if a call was made for this order, which is then remembered for another month.</summary>
    public bool Recall(WalletAccountStatus account, string id)
    {
        var order = OrderOf(account, id);
        lock (_lock)
            _journal.Renew(order);
        return CallsOf(order).Count > 0;
    }

    /// <summary>Refuses an order that would take a nonce in vain, since an earlier call's nonce is used and may have paid it.</summary>
    public async Task<Refusal?> CheckOrderAsync(WalletAccountStatus account, string id, CancellationToken cancellationToken)
    {
        if (!(await pin.GetAsync(cancellationToken)).Is(out var chain, out var refusal))
            return refusal;
        var node = chain.Node.Value;
        if (!(await node.NonceAsync(AddressOf(account), BlockTag.Pending, cancellationToken)).Is(out var next, out refusal))
            return refusal;
        return await RuleOutAsync(node, account, id, CallsOf(OrderOf(account, id)).Where(call => call.Nonce < next), cancellationToken);
    }

    /// <summary>Refuses a transaction that could pay an order a second time. Otherwise the call for it is on the disk.</summary>
    public async Task<Refusal?> AdmitAsync(
        WalletAccountStatus account,
        string id,
        ReadOnlyMemory<byte> unsigned,
        CancellationToken cancellationToken
    )
    {
        if (!account.Chain.StartsWith(EvmPrefix, StringComparison.Ordinal))
            return Unguarded(account);
        if (!(await pin.GetAsync(cancellationToken)).Is(out var chain, out var refusal))
            return refusal;
        if (account.Chain != $"{EvmPrefix}{chain.Id}")
            return Unguarded(account);
        var transaction = EthereumTransaction.DecodeUnsigned(unsigned.Span).Value;
        var terms = TermsOf(AddressOf(account), transaction.To, transaction.Value, $"0x{Convert.ToHexStringLower(transaction.Data.Span)}");
        var call = new MadeCall(OrderOf(account, id), transaction.Nonce, terms);
        while (true)
        {
            var earlier = CallsOf(call.Order);
            var rivals = earlier.Where(other => other.Nonce != call.Nonce);
            if (await RuleOutAsync(chain.Node.Value, account, id, rivals, cancellationToken) is { } doubt)
                return doubt;
            lock (_lock)
            {
                // A repetition of the order may have made a call while the node was asked.
                if (!_journal.Of(call.Order).SequenceEqual(earlier))
                    continue;
                if (earlier.LastOrDefault() != call || _journal.LastOrderOf(call) != call.Order)
                    _journal.Add(call);
                return null;
            }
        }
    }

    private static EthereumAddress AddressOf(WalletAccountStatus account) => EthereumAddress.Parse(account.Address).Value;

    // The wallet takes no two ids that differ only in case.
    private static UInt128 OrderOf(WalletAccountStatus account, string id) =>
        Digest("agent-order", $"{account.Name} {id.ToUpperInvariant()}");

    private static UInt128 TermsOf(EthereumAddress from, EthereumAddress? to, UInt256 value, string data) =>
        Digest("agent-terms", $"{from} {to} {value} {data}");

    private static UInt128 Digest(string tag, string text) =>
        BinaryPrimitives.ReadUInt128BigEndian(Hash256.Of(tag, Encoding.UTF8.GetBytes(text)).AsSpan());

    // The code asks for a repetition, as for a stranger, since a backend may refund on any other.
    private Refusal MayBePaid(string id, MadeCall call, string why)
    {
        var detail = $"'{id}' may be paid already, by an earlier call for nonce {call.Nonce}: {why}";
        lock (_lock)
        {
            if (_warned.Find(call.Order) != detail)
                log($"warning: wallet: {detail}");
            _warned.Set(call.Order, detail);
        }

        return new(RefusalCode.GridUnavailable, detail) { Reason = new(ReasonKind.PossiblyPaid) { Nonce = (long)call.Nonce } };
    }

    private List<MadeCall> CallsOf(UInt128 order)
    {
        lock (_lock)
            return _journal.Of(order);
    }

    private Refusal? Unguarded(WalletAccountStatus account)
    {
        lock (_lock)
        {
            if (_unguarded.Add(account.Name))
                log(
                    $"warning: wallet: '{account.Name}' is not on the chain of --chain-node, so a lying relay could have its ids paid twice"
                );
        }

        return null;
    }

    // Null where none of these calls' transactions can ever be mined.
    private async Task<Refusal?> RuleOutAsync(
        EvmChain node,
        WalletAccountStatus account,
        string id,
        IEnumerable<MadeCall> calls,
        CancellationToken cancellationToken
    )
    {
        foreach (var call in calls.Distinct())
        {
            var found = await FindFinalAsync(node, AddressOf(account), call.Nonce, cancellationToken);
            if (!found.Is(out var mined, out var refusal))
                return MayBePaid(id, call, $"{refusal.Detail}; {WayOut}");
            if (TermsOf(mined.From, mined.To, mined.Value, mined.Data) != call.Terms)
                continue;
            lock (_lock)
            {
                if (_journal.LastOrderOf(call) == call.Order)
                    return MayBePaid(
                        id,
                        call,
                        $"transaction {mined.Hash} was mined for this id, perhaps in other letter case; don't refund the order"
                    );
            }
        }

        return null;
    }

    private static async Task<Outcome<MinedTransaction>> FindFinalAsync(
        EvmChain node,
        EthereumAddress address,
        ulong nonce,
        CancellationToken cancellationToken
    )
    {
        if (!(await node.FinalHeightAsync(cancellationToken)).Is(out var final, out var refusal))
            return refusal;
        if (!(await node.NonceAsync(address, BlockTag.At(final), cancellationToken)).Is(out var next, out refusal))
            return refusal;
        if (next <= nonce)
            return new Refusal(RefusalCode.ChainUnknown, "repeat the order once another payment with that nonce is final");
        if (!(await node.FindNonceAsync(address, nonce, final, MaxBlocksRead, cancellationToken)).Is(out var block, out refusal))
            return refusal;
        return block.Transactions.FirstOrDefault(transaction => transaction.Nonce == nonce) is { } mined
            ? mined
            : new Refusal(RefusalCode.ChainUnknown, $"block {block.Number} has used that nonce without a transaction of the account");
    }
}
