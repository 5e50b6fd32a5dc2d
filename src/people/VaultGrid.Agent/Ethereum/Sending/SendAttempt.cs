using System.Collections.Immutable;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// One call of <c>eth_sendTransaction</c> in its account's turn. It runs to its end even if the caller leaves, and stores a signed
/// transaction before anybody else sees it.
/// </summary>
internal sealed class SendAttempt(AgentCore core, SendJournal journal, INonceLedger ledger, AccountCall call, long since)
{
    // How long the wallet keeps the nonce of an agent that dies between reserving and signing.
    private static readonly TimeSpan OwnCallLife = TimeSpan.FromMinutes(10);

    // How long a caller without an answer has to repeat its call, and approvers have beyond the delays of the rules.
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    // Clocks of agent, silos and enclaves differ a little.
    private static readonly TimeSpan LongestLife = Request.LongestLife - TimeSpan.FromMinutes(5);

    private AgentKey Key => call.Account.Key;

    private DateTimeOffset Now => core.Time.GetUtcNow();

    /// <summary>Makes a new payment.</summary>
    public Task<RpcResult<Hash256>> BeginAsync() => SignAnewAsync(earlier: null);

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
        if (signed is null && record.State == SendState.Filed)
        {
            if (!(await ResumeAsync(record)).Is(out var result, out var refused))
                notSigned = RpcError.Of(refused);
            else if (result is SignResult.AwaitingApproval request)
                notSigned = RpcError.Of(request);
            else
                signed = SignedOf(result);

            // Somebody may have executed the request and sent its transaction by hand.
            if (signed is not null && await call.Chain.ShowsAsync(signed.Hash))
                return await OfferAsync(record, signed);
        }

        if (!(await ledger.FindAsync(record, call.Transaction.Nonce is not null, since)).Is(out var standing, out var refusal))
            return refusal;
        if (standing is Standing.Taken taken)
            return Accept(record, taken.Hash);
        if (standing is Standing.Void || (notSigned is not null && RequestOf(record).Policy != Key.Description.Policy?.Hash()))
        {
            await DropAsync(record);
            return null;
        }

        if (notSigned is not null)
            return notSigned;

        // What people approved and what the wallet has reserved is frozen. Anything else may have failed for its gas or fees.
        var isFrozen = !record.Request.IsEmpty || record.Wallet is not null;
        return isFrozen && signed is not null ? await OfferAsync(record, signed) : await SignAnewAsync(record);
    }

    private static SignedEthereumTransaction SignedOf(SignResult result) =>
        EthereumTransaction.DecodeSigned(((SignResult.Signed)result).Transaction!.Value.Span).Value;

    // An earlier try keeps its nonce, so only one of the two can be mined.
    private async Task<RpcResult<Hash256>> SignAnewAsync(SendRecord? earlier)
    {
        if (!(await call.PriceAsync()).Is(out var priced, out var error))
            return error;
        if (earlier is { Signed: { } same } && priced.WithNonce(earlier.Nonce).SigningHash == same.Transaction.SigningHash)
            return await OfferAsync(earlier, same);
        if (!call.Account.TakesOwnCalls)
            return await FileAsync(priced, earlier);

        if (!(await ReserveAsync(priced, earlier, OwnCallLife)).Is(out var record, out var refusal))
            return refusal;
        var own = await Key.Handle.SignAsync(call.Account.InputOf(record.Transaction), Authorisation.OwnCall, CancellationToken.None);
        if (own.Is(out var result, out refusal))
            return await OfferAsync(record, SignedOf(result));

        await ledger.ReleaseAsync(record.Id);
        return call.Account.MayBeApproved(refusal) ? await FileAsync(priced, earlier) : refusal;
    }

    private async Task<RpcResult<Hash256>> FileAsync(EthereumTransaction priced, SendRecord? earlier)
    {
        var usual = Day + (Key.Description.Policy?.Rules?.Rules.Max(rule => rule.Delay) ?? TimeSpan.Zero);
        var life = usual < LongestLife ? usual : LongestLife;
        if (!(await ReserveAsync(priced, earlier, life)).Is(out var record, out var refusal))
            return refusal;

        var terms = new Authorisation.Approvals(call.Purpose, life);
        var filed = await Key.Handle.SignAsync(call.Account.InputOf(record.Transaction), terms, CancellationToken.None);
        if (!filed.Is(out var result, out refusal))
        {
            await ledger.ReleaseAsync(record.Id);
            return refusal;
        }

        var request = (SignResult.AwaitingApproval)result;
        journal.Store(record with { State = SendState.Filed, Request = request.Request, Expires = request.Expires });
        core.Log($"ethereum: request {request.Id} awaits approval, and holds nonce {record.Nonce} of {call.Account.Address}");
        return RpcError.Of(request);
    }

    private async Task<Outcome<SendRecord>> ReserveAsync(EthereumTransaction priced, SendRecord? earlier, TimeSpan life)
    {
        var id = earlier?.Id ?? SendRecord.NewId();
        var reserved = await ledger.ReserveAsync(id, priced, earlier?.Nonce ?? call.Transaction.Nonce, Now + life, since);
        return reserved.Then<SendRecord>(nonce => new SendRecord
        {
            Id = id,
            Intent = call.Transaction.Intent,
            State = SendState.Unconfirmed,
            Transaction = priced.WithNonce(nonce),
            Expires = Now + life,
            Wallet = ledger.Wallet,
            Offered = earlier?.Offered ?? [],
        });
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
        journal.Note(record with { State = SendState.Accepted, Hash = hash, Rival = null, Delivery = call.Rpc.Delivery });
        foreach (var replaced in journal.All.Where(other => other.Nonce == record.Nonce && other.Id != record.Id && other.Wallet is null))
        {
            journal.Change(replaced.Id, other =>
                other.State == SendState.Answered || other.Offered.IsEmpty
                    ? null
                    : other with
                    {
                        State = SendState.Unconfirmed,
                        Hash = null,
                        Rival = hash,
                    }
            );
        }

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
    private async Task<Outcome<SignResult>> ResumeAsync(SendRecord record)
    {
        var resumed = await Key.Handle.ResumeAsync(record.Request, CancellationToken.None);
        if (resumed.Refusal?.Code != RefusalCode.RequestUnknown)
            return resumed;

        var hasDocument = RequestOf(record) is SignRequest { Subject: SigningSubject.Document };
        var submission = new RequestSubmission(
            record.Request,
            hasDocument ? record.Transaction.EncodeUnsigned() : default(ReadOnlyMemory<byte>?)
        );
        return (await core.Grid.SubmitAsync(submission, CancellationToken.None)).Refusal
            ?? await Key.Handle.ResumeAsync(record.Request, CancellationToken.None);
    }

    private async Task DropAsync(SendRecord record)
    {
        await ledger.ReleaseAsync(record.Id);
        journal.Remove(record.Id);
        if (!record.Request.IsEmpty)
            call.Purpose += $"; replaces request {RequestOf(record).Id} with nonce {record.Nonce}: check that it has not paid";
    }

    private static Request RequestOf(SendRecord record) => RequestDocument.Parse(record.Request.Span).Value.Request;
}
