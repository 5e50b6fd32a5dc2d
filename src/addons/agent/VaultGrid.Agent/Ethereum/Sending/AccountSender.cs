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
    private readonly ulong _chainId;
    private readonly EthereumAddress _address;
    private readonly SendJournal _journal;
    private readonly SendCallers _callers;
    private readonly UnattendedSends _unattended;
    private readonly ToldCounts _told;
    private readonly GivenNonces _given;
    private readonly RecentPayments _recent;
    private readonly NodeLedger _ownLedger;
    private readonly SharedCall<Outcome<string>> _walletAccount = new() { OnThreadPool = true };

    // A lock that is waited for in order, and that needs no disposing while a send still holds it.
    private readonly Channel<bool> _turn = Channel.CreateBounded<bool>(1);
    private volatile WalletLedger? _walletLedger;
    private string? _hindrance;

    public AccountSender(
        AgentCore core,
        EvmChain node,
        EthereumAddress address,
        SendJournal journal,
        RecentPayments recent,
        ToldCounts told
    )
    {
        (_core, _address, _journal, _recent) = (core, address, journal, recent);

        // Without a grid the keys are a device's, whose user confirms each call.
        _callers = new SendCallers(journal, callsWait: core.Waits.Patience > TimeSpan.Zero || core.Grid is null);
        _unattended = new UnattendedSends(core, address, journal, _callers, recent, LedgerOf);
        (_told, _given) = (told, new GivenNonces(core, recent, IsAwaitingApprovalAsync, FirstFreeAsync));
        _ownLedger = new NodeLedger(node, address, journal, core.Time);
        _chainId = node.ChainId;
    }

    public async Task<Outcome<ulong>> NextNonceAsync(EthereumTransaction transaction)
    {
        var since = _core.Time.GetTimestamp();
        return (await FindLedgerAsync(since)).Is(out var ledger, out var refusal) ? await ledger.NextAsync(transaction, since) : refusal;
    }

    /// <summary>The pending count. While the grid is away it leaves out the wallet's payments, whose nonces the wallet refuses.</summary>
    public async Task<Outcome<ulong>> FirstFreeAsync()
    {
        _ = await FindLedgerAsync(_core.Time.GetTimestamp());
        var inWallet = _walletLedger is { } wallet && (await wallet.HeldNoncesAsync()).Is(out var held, out _) ? held : [];
        return await _ownLedger.FirstFreeAsync(inWallet, _core.Time.GetTimestamp());
    }

    /// <summary>Sends, and waits for approval as long as the agent may. A send has its turn only while it is tried.</summary>
    public async Task<RpcResult<Hash256>> SendAsync(AccountCall call)
    {
        try
        {
            return await _core.Waits.RepeatAsync(
                () => TryAsync(call),
                result => result.Is(out _, out var error) ? default : new(error.Request, error.IsPassing),
                call.Rpc.Aborted
            );
        }
        finally
        {
            if (_callers.Leave(call))
                _core.Log($"ethereum: the caller of nonce {call.AwaitedNonce} of {_address} has hung up: its timeout may be too short");
        }
    }

    /// <summary>
    /// Looks after sends without a caller, forgets what is settled or has expired, and offers again what the node has lost.
    /// </summary>
    public async Task FollowAsync(AgentKey key, CancellationToken cancellationToken)
    {
        var seen = await _unattended.LookAsync(cancellationToken);
        await _turn.Writer.WriteAsync(true, cancellationToken);
        try
        {
            foreach (var (record, request) in seen)
                await _unattended.SettleAsync(record, request, key);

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

    private async Task<RpcResult<Hash256>> TryAsync(AccountCall call)
    {
        var since = _core.Time.GetTimestamp();
        call.Follow(_core.Keys);

        // A repetition isn't priced: what its first try has paid may make the estimate fail.
        if (call.AwaitedNonce is null && _callers.Find(call, _told.Has(call.Transaction)) is null)
            await call.PriceAsync();

        await _turn.Writer.WriteAsync(true, call.Rpc.Aborted);
        try
        {
            var result = await TryInTurnAsync(call, since);
            if (
                call.Transaction is { Nonce: { } given, Intent: var intent }
                && _journal.All.Exists(own => own.Intent == intent && own.GivenNonce == given)
            )
                _given.NoteMistaken(given);
            if (!result.Is(out _, out var error) && error.Request is { } request)
                _callers.Enter(call, _journal.All.First(record => PublicBytes.Equal(record.Request.Span, request.Request.Span)).Nonce);
            return result;
        }
        finally
        {
            _turn.Reader.TryRead(out _);
        }
    }

    private async Task<RpcResult<Hash256>> TryInTurnAsync(AccountCall call, long since)
    {
        SendAttempt AttemptWith(INonceLedger ledger) => new(_core, _journal, _recent, ledger, call, since);
        _callers.Displace(call);
        var isNonceTold = call.AwaitedNonce is null && _told.Take(call.Transaction);
        if (_callers.Find(call, isNonceTold) is { } earlier)
        {
            if (call.Transaction.Nonce is { } given && given != earlier.Nonce && call.AwaitedNonce is null)
                earlier = _journal.Store(earlier with { GivenNonce = given });
            if (await AttemptWith(LedgerOf(earlier)).RepeatAsync(earlier) is { } repeated)
                return repeated;
        }

        // Nobody may be listening any more, so a call that has waited never becomes a second payment.
        if (call.AwaitedNonce is { } nonce)
            return new Refusal(
                RefusalCode.StateConflict,
                $"this call no longer waits for the send with nonce {nonce}: the same call was made again, or its request has expired"
            );

        if (await _given.CheckAsync(call, isNonceTold) is { } wrong)
            return wrong;

        // All of them may wait for the nonce that is due, so that one is always taken.
        if (_journal.All.Count(record => record.HoldsNonce) >= RecordLimit && !await _ownLedger.IsDueAsync(call.Transaction.Nonce, since))
            return new Refusal(
                RefusalCode.WalletLimit,
                $"{_address} has {RecordLimit} sends under way: repeat this when some are mined, or give the 'nonce' that is due"
            );
        if (!(await FindLedgerAsync(since)).Is(out var ledger, out var refusal))
            return refusal;
        var attempt = AttemptWith(ledger);
        if (call.Transaction.Nonce is null)
            await _unattended.MakeWayAsync(attempt);
        return await attempt.BeginAsync();
    }

    private async Task<bool> IsAwaitingApprovalAsync(ulong nonce)
    {
        _ = await FindLedgerAsync(_core.Time.GetTimestamp());
        return _walletLedger is { } wallet
            ? (await wallet.NoncesAsync(PaymentStates.Unsigned)).Is(out var unsigned, out _) && unsigned.Contains(nonce)
            : _journal.All.Exists(record => record.State == SendState.Filed && record.Nonce == nonce);
    }

    private INonceLedger LedgerOf(SendRecord record) => record.Wallet is { } name ? WalletOf(name) : _ownLedger;

    private WalletLedger WalletOf(string name) => new(_core.Grid!.Wallet, name, _address);

    // An account may be opened at any time, and is never closed.
    private async Task<Outcome<INonceLedger>> FindLedgerAsync(long since)
    {
        if (_walletLedger is null)
        {
            var account = await _walletAccount.RunAsync(FindWalletAccountAsync, Freshness.StartedSince(since, _core.Time));
            if (!account.Is(out var name, out var refusal))
                return refusal;
            if (name.Length == 0)
                return _ownLedger;
            _walletLedger = WalletOf(name);
        }

        return _walletLedger;
    }

    private async Task<Outcome<string>> FindWalletAccountAsync() =>
        _core.Grid is { } grid ? await WalletLedger.FindAccountAsync(grid.Wallet, _chainId, _address) : "";
}
