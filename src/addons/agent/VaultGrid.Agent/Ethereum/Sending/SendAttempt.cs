using System.Collections.Immutable;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// One call of <c>eth_sendTransaction</c> in its account's turn. It runs to its end even if the caller leaves.
/// </summary>
/// <remarks>
/// The relay sees a signature first, and can keep it whatever it answers. So a send is stored before the grid is asked, and gets another
/// nonce only once the node shows that a different transaction has used the first.
/// </remarks>
internal sealed class SendAttempt(
    AgentCore core,
    SendJournal journal,
    RecentPayments recent,
    INonceLedger ledger,
    AccountCall call,
    long since
)
{
    /// <summary>How long a caller without an answer has to repeat its call, and approvers have beyond the delays of the rules.</summary>
    public static readonly TimeSpan Day = TimeSpan.FromDays(1);

    // How long the wallet keeps the nonce of an agent that dies between reserving and signing.
    private static readonly TimeSpan OwnCallLife = TimeSpan.FromMinutes(10);

    // Clocks of agent, silos and enclaves differ a little.
    private static readonly TimeSpan LongestLife = Request.LongestLife - TimeSpan.FromMinutes(5);

    // Clients repeat a failed call by themselves, which must not put it before the approvers again.
    private static readonly TimeSpan RejectionStands = TimeSpan.FromMinutes(10);

    private AgentKey Key => call.Account.Key;

    private DateTimeOffset Now => core.Time.GetUtcNow();

    /// <summary>Makes a new payment.</summary>
    public Task<RpcResult<Hash256>> BeginAsync() => SignAnewAsync(earlier: null);

    /// <summary>True if the rules may let the agent sign it without people.</summary>
    public async Task<bool> NeedsNobodyAsync() => (await call.PriceAsync()).Is(out var priced, out _) && MayTakeOwnCall(priced);

    /// <summary>Goes on with the send that the call repeats. Null if that has not paid and never will.</summary>
    public async Task<RpcResult<Hash256>?> RepeatAsync(SendRecord record)
    {
        if (record is { State: SendState.Accepted, Hash: { } accepted })
        {
            core.Log($"ethereum: a call is answered with {accepted}, whose first answer was lost");
            return Accept(record, accepted);
        }

        if (await FindShownAsync(record.Offered) is { } shown)
            return Accept(record, shown);

        var signed = record.Signed;
        RpcError? notSigned = null;
        if (signed is null && (record.State == SendState.Filed || Now < record.Rejected + RejectionStands))
        {
            var resumed = await ResumeAsync(record);
            if (resumed.Refusal is { Code: RefusalCode.RequestRejected } rejection)
                return await EndRejectedAsync(record, rejection);
            if (!resumed.Is(out var result, out var refused))
                notSigned = RpcError.Of(refused);
            else if (result is SignResult.AwaitingApproval request)
                notSigned = RpcError.Of(request);
            else
                signed = SignedOf(result);

            // Somebody may have executed the request and sent its transaction by hand.
            if (signed is not null && await call.Chain.ShowsAsync(signed.Hash))
                return await OfferAsync(record, signed);
        }

        // A node that fails to read has refused no payment.
        if (!(await FindAsync(record)).Is(out var standing, out var refusal))
            return refusal.Code == RefusalCode.ChainRefused ? refusal with { Code = RefusalCode.ChainUnavailable } : refusal;
        switch (standing)
        {
            case Standing.Taken taken:
                return Accept(record, taken.Hash);
            case Standing.Contested:
                return Contested(record);
            // Somebody has called the payment off, and only the caller may ask for it again.
            case Standing.Released or Standing.Void when call.AwaitedNonce is not null:
                return await GiveUpAsync(
                    record with
                    {
                        State = SendState.Unconfirmed,
                    },
                    new Refusal(RefusalCode.StateConflict, $"the payment was cancelled, or another has taken its nonce {record.Nonce}")
                );
            case Standing.Released:
                return await SignAnewAsync(record);
            case Standing.Void:
                await ledger.ReleaseAsync(record.Id);
                journal.Remove(record.Id);
                NameInPurpose(record);
                return null;
        }

        if (notSigned is not null)
            return Key.Description.Policy?.Governs(record.Filed) is true ? notSigned : await SignAnewAsync(record);

        // What people approved and what the wallet has reserved is frozen. Anything else may have failed for its gas or fees.
        var isFrozen = !record.Request.IsEmpty || record.Wallet is not null;
        return isFrozen && signed is not null ? await OfferAsync(record, signed) : await SignAnewAsync(record);
    }

    public static SignedEthereumTransaction SignedOf(SignResult result) =>
        EthereumTransaction.DecodeSigned(((SignResult.Signed)result).Transaction!.Value.Span).Value;

    private static Refusal Contested(SendRecord record) =>
        new(
            RefusalCode.ChainUnavailable,
            $"an earlier try of this call has nonce {record.Nonce}, as has another transaction now: repeat the call when that is mined"
        );

    private bool MayTakeOwnCall(EthereumTransaction priced) =>
        call.Account.MayTakeOwnCall(priced, new RuleClaim { Caller = core.Client?.Name, Now = Now });

    // The rejection is only the relay's word, which may have sent the approved transaction itself.
    private async Task<RpcResult<Hash256>> EndRejectedAsync(SendRecord record, Refusal rejection) =>
        (await FindAsync(record)).Is(out var standing, out _) && standing is Standing.Taken taken
            ? Accept(record, taken.Hash)
            : await GiveUpAsync(record.RejectedAt(record.Rejected ?? Now), rejection);

    private async Task<RpcResult<Hash256>> GiveUpAsync(SendRecord record, Refusal why)
    {
        journal.Store(record);
        await ledger.ReleaseAsync(record.Id);
        return why;
    }

    private async Task<Outcome<Standing>> FindAsync(SendRecord record)
    {
        var (address, isNonceGiven) = (call.Account.Address, call.Transaction.Nonce == record.Nonce);
        if (!(await call.Chain.Node.Value.NonceAsync(address)).Is(out var mined, out var refusal))
            return refusal;
        if (record.Nonce >= mined)
            return await ledger.FindAsync(record, isNonceGiven, since);

        var history = new NonceHistory(call.Chain, address, record.Nonce);
        var user = await history.ConfirmAsync(record.Rival)
            ?? await history.ConfirmAsync(await ledger.GuessUserAsync(record.Nonce))
            ?? await history.SearchAsync();
        if (user is not null && user.Intent == record.Intent)
            return new Standing.Taken(user.Hash);
        if (user is not null || call.Transaction.Nonce is not null)
            return new Standing.Void();
        return new Refusal(
            RefusalCode.ChainUnknown,
            $"an earlier try of this call may have paid: its nonce {record.Nonce} is used, and the blockchain node doesn't show by what; "
                + "check the chain, and give a 'nonce' to pay anyway"
        );
    }

    // An earlier try keeps its nonce, so only one of the two can be mined.
    private async Task<RpcResult<Hash256>> SignAnewAsync(SendRecord? earlier)
    {
        if (!(await call.PriceAsync()).Is(out var priced, out var error))
            return error;
        if (earlier is { Wallet: null, Signed: { } same } && priced.WithNonce(earlier.Nonce).SigningHash == same.Transaction.SigningHash)
            return await OfferAsync(earlier, same);
        NameInPurpose(earlier);

        // A hopeless call would leave a send in doubt for nothing.
        if (!MayTakeOwnCall(priced))
            return await FileAsync(priced, earlier);

        if (!(await ReserveAsync(priced, earlier, OwnCallLife)).Is(out var record, out var refusal))
            return refusal;
        Store(record, earlier);
        var own = await core.SignByOwnCallAsync(Key, call.Account.InputOf(record.Transaction), CancellationToken.None);
        if (own.Is(out var result, out refusal))
            return await OfferAsync(record, SignedOf(result));
        if (call.Account.MayBeApproved(refusal))
            return await FileAsync(priced, record);

        await ledger.ReleaseAsync(record.Id);
        return refusal;
    }

    private async Task<RpcResult<Hash256>> FileAsync(EthereumTransaction priced, SendRecord? earlier)
    {
        var usual = Day + (Key.Description.Policy?.Rules?.Rules.Max(rule => rule.Delay) ?? TimeSpan.Zero);
        var life = usual < LongestLife ? usual : LongestLife;
        if (!(await ReserveAsync(priced, earlier, life)).Is(out var record, out var refusal))
            return refusal;

        // A filing that fails may reach the approvers all the same.
        if (call.Account.MaySign(priced))
            Store(record, earlier);
        var terms = new Authorisation.Approvals(AttendedRequests.Shorten(PurposeOf(record)), life);
        var filed = await Key.Handle.SignAsync(call.Account.InputOf(record.Transaction), terms, CancellationToken.None);
        if (!filed.Is(out var result, out refusal))
        {
            await ledger.ReleaseAsync(record.Id);
            return refusal;
        }

        var request = (SignResult.AwaitingApproval)result;
        Store(record with { State = SendState.Filed, Request = request.Request, Expires = request.Expires }, earlier);
        core.Log($"ethereum: request {request.Id} awaits approval, and holds nonce {record.Nonce} of {call.Account.Address}");
        return RpcError.Of(request);
    }

    private async Task<Outcome<SendRecord>> ReserveAsync(EthereumTransaction priced, SendRecord? earlier, TimeSpan life)
    {
        // The wallet changes no payment, so another one takes its nonce.
        if (earlier is not null)
            await ledger.ReleaseAsync(earlier.Id);
        var id = earlier is { Wallet: null } ? earlier.Id : SendRecord.NewId();
        var (wanted, given) = call.TakesFreeNonce ? (null, call.Transaction.Nonce) : (call.Transaction.Nonce, earlier?.GivenNonce);
        var reserved = await ledger.ReserveAsync(id, priced, earlier?.Nonce ?? wanted, Now + life, since);
        if (earlier is not null && call.Transaction.Nonce != earlier.Nonce && reserved.Refusal?.Code == RefusalCode.WalletConflict)
            return Contested(earlier);
        return reserved.Then<SendRecord>(nonce => new SendRecord
        {
            Id = id,
            Intent = call.Transaction.Intent,
            State = SendState.Unconfirmed,
            Transaction = priced.WithNonce(nonce),
            Expires = Now + Day,
            Wallet = ledger.Wallet,
            Offered = earlier?.Offered ?? [],
            GivenNonce = given,
        });
    }

    private void Store(SendRecord record, SendRecord? replaced)
    {
        journal.Store(record);
        if (replaced is not null && replaced.Id != record.Id)
            journal.Remove(replaced.Id);
    }

    private async Task<RpcResult<Hash256>> OfferAsync(SendRecord unsent, SignedEthereumTransaction signed)
    {
        var record = journal.Store(unsent.WithOffer(signed) with { Expires = Now + Day });
        if ((await ledger.OfferAsync(record.Id, signed, call.Transaction.Blobs)).Refusal is not { } refusal)
            return Accept(record, signed.Hash);

        // After a broken connection the bytes are sent again, and what the node says to that may be about its own copy.
        if (await FindShownAsync(record.Offered) is { } shown)
            return Accept(record, shown);
        if (refusal.Code is RefusalCode.ChainFee or RefusalCode.ChainRefused && !record.Request.IsEmpty)
            journal.Store(record with { Request = default });
        return refusal;
    }

    private RpcResult<Hash256> Accept(SendRecord record, Hash256 hash)
    {
        journal.Accept(record with { Delivery = call.Rpc.Delivery }, hash);
        recent.Note(record, hash);

        // The wallet follows its payments itself.
        call.Rpc.Delivery.WhenSent(() =>
            journal.Change(record.Id, sent =>
                sent is { Wallet: null, State: SendState.Accepted } ? sent with { State = SendState.Answered } : null
            )
        );
        return hash;
    }

    private async Task<Hash256?> FindShownAsync(ImmutableArray<SignedEthereumTransaction> offered)
    {
        foreach (var signed in offered)
        {
            if (await call.Chain.ShowsAsync(signed.Hash))
                return signed.Hash;
        }

        return null;
    }

    // No refusal of the grid ends a request: a hostile relay could keep the signed payment, and have it filed again.
    private Task<Outcome<SignResult>> ResumeAsync(SendRecord record) =>
        core.Requests.ResumeOrFileAgainAsync(Key, record.Request, record.Transaction.EncodeUnsigned(), CancellationToken.None);

    private void NameInPurpose(SendRecord? replaced)
    {
        if (replaced is { Request.IsEmpty: false })
            call.Purpose += $"; replaces request {replaced.Filed.Id} with nonce {replaced.Nonce}";
    }

    private string PurposeOf(SendRecord record) =>
        journal.All.Find(other => other.Intent == record.Intent && other.Nonce != record.Nonce && !other.Request.IsEmpty) switch
        {
            { State: SendState.Filed } twin => $"repeats request {twin.Filed.Id}, which still waits; {call.Purpose}",
            { State: SendState.Unconfirmed } twin => $"repeats request {twin.Filed.Id}, which may have been paid; {call.Purpose}",
            _ => recent.PurposeOf(call),
        };
}
