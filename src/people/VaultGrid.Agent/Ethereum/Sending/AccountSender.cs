using System.Threading.Channels;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>The sends of one address. Thread-safe.</summary>
/// <remarks>
/// They are priced side by side, but take their nonce, are signed and are offered one at a time. So a refusal leaves no gap, and no payment
/// is ever signed under two nonces to close one.
/// </remarks>
internal sealed class AccountSender
{
    /// <summary>The most sends that may hold nonces, and the most unconfirmed ones that are remembered.</summary>
    private const int RecordLimit = 1024;

    private readonly AgentCore _core;
    private readonly EthereumAddress _address;
    private readonly SendJournal _journal;
    private readonly NodeLedger _ownLedger;
    private readonly SharedAnswer<Outcome<string>> _walletAccount;

    // A lock that is waited for in order, and that needs no disposing while a send still holds it.
    private readonly Channel<bool> _turn = Channel.CreateBounded<bool>(1);
    private volatile WalletLedger? _walletLedger;
    private string? _hindrance;

    public AccountSender(AgentCore core, EvmChain node, EthereumAddress address, SendJournal journal)
    {
        (_core, _address, _journal) = (core, address, journal);
        _ownLedger = new NodeLedger(node, address, journal, core.Time);
        _walletAccount = new(() => WalletLedger.FindAccountAsync(core.Grid.Wallet, node.ChainId, address), core.Time);
    }

    public async Task<Outcome<ulong>> NextNonceAsync(EthereumTransaction transaction)
    {
        var since = _core.Time.GetTimestamp();
        return (await FindLedgerAsync(since)).Is(out var ledger, out var refusal) ? await ledger.NextAsync(transaction, since) : refusal;
    }

    public async Task<RpcResult<Hash256>> SendAsync(AccountCall call)
    {
        var (since, intent) = (_core.Time.GetTimestamp(), call.Transaction.Intent);

        // A repetition isn't priced: what its first try has paid may make the estimate fail.
        if (_journal.Find(intent, call.Transaction.Nonce) is null)
            await call.PriceAsync();

        await _turn.Writer.WriteAsync(true, call.Rpc.Aborted);
        try
        {
            if (_journal.Find(intent, call.Transaction.Nonce) is { } earlier)
            {
                INonceLedger first = earlier.Wallet is { } name ? new WalletLedger(_core.Grid.Wallet, name, _address) : _ownLedger;
                if (await new SendAttempt(_core, _journal, first, call, since).RepeatAsync(earlier) is { } repeated)
                    return repeated;
            }

            // All of them may wait for the nonce that is due, so that one is always taken.
            if (
                _journal.All.Count(record => record.HoldsNonce) >= RecordLimit
                && !await _ownLedger.IsDueAsync(call.Transaction.Nonce, since)
            )
                return new Refusal(
                    RefusalCode.WalletLimit,
                    $"{_address} has {RecordLimit} sends under way: repeat this when some are mined, or give the 'nonce' that is due"
                );
            return (await FindLedgerAsync(since)).Is(out var ledger, out var refusal)
                ? await new SendAttempt(_core, _journal, ledger, call, since).BeginAsync()
                : refusal;
        }
        finally
        {
            _turn.Reader.TryRead(out _);
        }
    }

    /// <summary>Forgets what is settled or has expired, and offers again what the node has lost.</summary>
    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        await _turn.Writer.WriteAsync(true, cancellationToken);
        try
        {
            var (all, now) = (_journal.All, _core.Time.GetUtcNow());
            var expired = all.Where(record => record.State != SendState.Answered && record.Expires < now);
            var surplus = all.Where(record => !record.HoldsNonce).OrderByDescending(record => record.Expires).Skip(RecordLimit);
            foreach (var record in expired.Concat(surplus))
                _journal.Remove(record.Id);

            var hindrance = await _ownLedger.FollowAsync(_core.Time.GetTimestamp());
            if (hindrance is not null && hindrance != _hindrance)
                _core.Log($"ethereum: {_address}: {hindrance}");
            _hindrance = hindrance;
        }
        finally
        {
            _turn.Reader.TryRead(out _);
        }
    }

    // An account may be opened at any time, and is never closed.
    private async Task<Outcome<INonceLedger>> FindLedgerAsync(long since)
    {
        if (_walletLedger is null)
        {
            if (!(await _walletAccount.GetAsync(since)).Is(out var name, out var refusal))
                return refusal;
            if (name.Length == 0)
                return _ownLedger;
            _walletLedger = new WalletLedger(_core.Grid.Wallet, name, _address);
        }

        return _walletLedger;
    }
}
