using VaultGrid.Chain;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Makes every change of a payment's state or phase; <see cref="PaymentMoves"/> lists them. Once a payment is signed, only a final block
/// or a person ends it: no time-out and no node's refusal does. Pure.
/// </summary>
internal static class PaymentDecisions
{
    public const string NewPolicy = "the key has a new policy";
    public const string WaitsForCaller = "waits for the caller's signature";
    public const string WaitsForApprovals = "waits for approvals";

    /// <summary>True where this transaction is the one that waits for its signature.</summary>
    public static bool Awaits(this Payment payment, PaymentVersion version) =>
        payment.Pending() is { } pending
        && pending.RequestId == version.RequestId
        && PublicBytes.Equal(pending.Transaction.Span, version.Transaction.Span);

    /// <summary>True where it is signed, and the signed bytes are at hand.</summary>
    public static bool CanBeSent(this Payment payment) => payment.LastSigned() is { Raw.IsEmpty: false };

    public static ChainBlock Block(this PaymentReceipt receipt) => new(receipt.BlockNumber, receipt.BlockHash);

    /// <summary>A payment that has ended takes no decision, except to be reopened or recovered.</summary>
    public static Payment UnlessEnded(this Payment payment, Func<Payment, Payment> decide) =>
        payment.HasEnded() ? payment : decide(payment);

    /// <summary>A screener is asked about its first transaction, or has answered.</summary>
    public static Payment Screened(this Payment payment, Screening screening)
    {
        var verdicts = screening.Verdicts.Select(verdict => verdict with { Certificate = default, Signature = default });
        var screened = payment with { Screening = screening with { Verdicts = [.. verdicts] } };
        if (screening.Hindrance() is { } uncleared)
            return screened.WaitingFor(uncleared);
        if (screened.AwaitsNonceAfterScreening())
            return screened with { Detail = "it is cleared: repeat the order to sign it", Reason = ReasonKind.CallerSignature };
        return screened.WaitingForSigner();
    }

    /// <summary>An approved payment that gave way takes a nonce, with the transaction that has it.</summary>
    public static Payment WithAssignedNonce(this Payment payment, ulong? nonce, PaymentVersion version) =>
        payment with
        {
            GivesWay = false,
            Nonce = nonce,
            Versions = [version],
        };

    /// <summary>An inquiry takes a nonce. A verdict names the nonce, so the one that it has counts no more.</summary>
    public static Payment WithNonceAfterScreening(this Payment payment, ulong? nonce, ReadOnlyMemory<byte> transaction) =>
        payment.WithAssignedNonce(nonce, payment.Versions[0] with { Transaction = transaction }) with
        {
            IsPrompt = true,
            Screening = null,
            Detail = WaitsForCaller,
            Reason = ReasonKind.CallerSignature,
        };

    /// <summary>Another account of its address took the same nonce, so it gives way again as it was approved.</summary>
    public static Payment Displaced(this Payment payment, PaymentVersion placed, PaymentVersion approved)
    {
        if (!payment.Awaits(placed))
            return payment;
        return payment with { GivesWay = true, Nonce = null, Versions = [approved] };
    }

    /// <summary>A transaction is signed. A payment that gave way now holds that transaction's nonce, by which it is followed.</summary>
    public static Payment WithSignature(this Payment payment, PaymentVersion signed, Func<PaymentVersion, ulong> nonceOf)
    {
        if (!payment.Awaits(signed))
            return payment;
        return payment with
        {
            Versions = payment.Versions.SetItem(payment.Versions.Length - 1, signed),
            Nonce = payment.GivesWay ? nonceOf(signed) : payment.Nonce,
            GivesWay = false,
            State = payment.State == PaymentState.Included ? payment.State : PaymentState.AwaitsNode,
            Detail = null,
            Hindrance = null,
        };
    }

    /// <summary>A transaction is to replace the one with this hash, unless the payment has moved on from that.</summary>
    public static Payment Outbid(this Payment payment, string replaced, PaymentVersion next)
    {
        if (payment.Phase() is not (PaymentPhase.AwaitsNode or PaymentPhase.Sent) || payment.Versions[^1].Hash != replaced)
            return payment;
        var (waits, reason) = next.ApprovedIn is null
            ? SignerWait(callerSigns: next.RequestId is null)
            : ("is being signed", ReasonKind.InProgress);
        return payment with { Versions = payment.Versions.Add(next), Detail = $"its replacement {waits}", Reason = reason };
    }

    /// <summary>True where it is signed, and this nonce must be used before a block can take it.</summary>
    public static bool IsBehind(this Payment payment, ulong nonce) =>
        payment.Nonce > nonce && payment.Phase() is PaymentPhase.AwaitsNode or PaymentPhase.Sent;

    /// <summary>A nonce has no signed transaction. A payment behind it is sent again once it has.</summary>
    public static Payment Blocked(this Payment payment, Blockage blockage, string why, ReasonKind kind)
    {
        if (!payment.IsBehind(blockage.Nonce))
            return payment;
        var reason = new RefusalReason(kind) { Payment = blockage.Payment, Nonce = (long)blockage.Nonce };
        return payment with { State = PaymentState.AwaitsNode, Detail = why, Reason = reason, BlockedBy = blockage };
    }

    /// <summary>
    /// It is signed, and kept from the nodes. Nothing would restore the sentence of a replacement that waits for its signature.
    /// </summary>
    public static Payment Unsent(this Payment payment, Refusal why)
    {
        var detail = $"it is not sent yet: {why.Detail}";
        return payment.Phase() is PaymentPhase.AwaitsNode && payment.Detail != detail
            ? payment with
            {
                Detail = detail,
                Reason = why.WaitReason(),
            }
            : payment;
    }

    /// <summary>True where somebody has stopped it, and no cancellation is signed yet.</summary>
    public static bool IsStopped(this Payment payment) => payment.StoppedBy is not null && payment.LastSigned() is not { Cancels: true };

    /// <summary>A person ends a payment of which nobody can tell whether it was paid.</summary>
    public static Payment GivenUp(this Payment payment, string why) =>
        payment.State == PaymentState.Unknown ? payment.Dropped(why, freesId: false, isAbandoned: true) : payment;

    /// <summary>
    /// The chain has lost the final block that it had ended in. It keeps its nonce or coins, so it is still paid at most once.
    /// </summary>
    public static Payment Reopened(this Payment payment, DateTimeOffset now)
    {
        // The transaction that had won goes last, so that it is sent again and not a rival that came too late.
        var receipt = payment.Receipt!;
        var reopened = payment with
        {
            Versions = [.. payment.Versions.Where(version => version.Hash is not null).OrderBy(version => version.Hash == receipt.Hash)],
            LostEnds = payment.LostEnds.Add(
                new LostEnd(payment.State, receipt, payment.Moves, payment.Changed, now.NotBefore(payment.Changed))
            ),
            Receipt = null,
            Moves = [],
        };
        return reopened.Unmined("the chain has lost its final block; it is sent again");
    }

    /// <summary>A transaction will never be signed: the first takes its payment with it, a replacement leaves it as it was.</summary>
    public static Payment Without(this Payment payment, PaymentVersion version, string why, bool freesId = false)
    {
        if (!payment.Awaits(version))
            return payment;
        if (payment.Versions.Length > 1)
            return payment with
            {
                Versions = payment.Versions[..^1],
                Detail = $"it was not replaced: {why}",
                Reason = ReasonKind.NotReplaced,
            };
        var mayBePaid = payment.State == PaymentState.Unknown || payment.Versions[0].MayBeSigned;
        return payment.Dropped(why, freesId && !mayBePaid, isAbandoned: mayBePaid);
    }

    /// <summary>A new payment that ends at once, and frees its id. Its sentence has no figures of totals.</summary>
    public static Payment RefusedByRules(this Payment payment, Refusal refusal) =>
        payment.WithoutBytes().Dropped(refusal.Reason?.RedactedDetail ?? refusal.Detail, freesId: true, isAbandoned: false) with
        {
            Nonce = null,
        };

    /// <summary>The payment without a version whose request was rejected. It is dropped unless that was a replacement.</summary>
    public static Payment Rejected(this Payment payment, PaymentVersion version, string why, bool freesId) =>
        payment.Awaits(version) ? payment.Without(version, why, freesId) with { IsRejected = payment.Versions.Length == 1 } : payment;

    /// <summary>Enclaves were asked to sign the transaction that waits, and their answer did not arrive.</summary>
    public static Payment PerhapsSigned(this Payment payment) =>
        payment.Versions[^1] is { MayBeSigned: false } last
            ? payment with
            {
                Versions = payment.Versions.SetItem(payment.Versions.Length - 1, last with { MayBeSigned = true }),
            }
            : payment;

    /// <summary>
    /// The key has a new policy, so a transaction will not be signed. Its id is free again where nothing can have been signed.
    /// </summary>
    public static Payment Superseded(this Payment payment, PaymentVersion version, string why = NewPolicy) =>
        payment.Versions switch
        {
            [{ MayBeSigned: false }] when payment.State != PaymentState.Unknown => payment.Without(
                version,
                $"{why}; order it anew, under the same id",
                freesId: true
            ),
            [_] => payment.Without(version, $"{why}, and an enclave may have signed it before; check the chain, then take a new id"),
            _ => payment.Without(version, why),
        };

    /// <summary>The nodes have answered to a transaction, or have not. An unsigned replacement goes on saying what it waits for.</summary>
    public static Payment AfterSending(this Payment payment, PaymentVersion sent, SendAnswer answer)
    {
        var answered = payment.WithSendAnswer(sent, answer);
        return payment.Phase() is PaymentPhase.AwaitsReplacement ? payment with { State = answered.State } : answered;
    }

    /// <summary>The chain has been asked about it.</summary>
    public static Payment After(this Payment payment, Sighting sighting) =>
        sighting switch
        {
            Sighting.InBlock found => payment with
            {
                State = StateOf(found),
                Receipt = found.Receipt,
                Moves = found.Moves.SequenceEqual(payment.Moves) ? payment.Moves : found.Moves,
                Detail = found.Failure,
                Reason = found is { Failure: not null, IsFinal: false } ? ReasonKind.InProgress : null,
                Hindrance = null,
            },
            Sighting.Spent => payment.InDoubt(
                payment.Pending() is { RequestId: null }
                    ? "its nonce or coins are spent; if its signer has sent it, it is paid: submit the signed transaction"
                    : "its nonce or coins are spent, and the blockchain nodes show none of its transactions; "
                        + "find out whether it was paid before you order it again: see 'vaultgrid wallet strangers'"
            ),
            Sighting.Nowhere nowhere => payment.Missing() with { Hindrance = nowhere.Hindrance, HindranceReason = nowhere.Reason },
            Sighting.Unanswered unanswered => payment with
            {
                Hindrance = $"the blockchain nodes don't say where it stands ({unanswered.Refusal.Detail})",
                HindranceReason = ReasonKind.ChainUnavailable,
            },
            _ => throw new InvalidOperationException("An unlisted sighting."),
        };

    /// <summary>Nobody can tell from the chain whether it was paid.</summary>
    public static Payment InDoubt(this Payment payment, string why) =>
        payment with
        {
            State = PaymentState.Unknown,
            Receipt = null,
            Moves = [],
            Detail = why,
            Hindrance = null,
        };

    /// <summary>The ledger has noted its drop, which the database has forgotten.</summary>
    public static Payment RecoveredAsDropped(this Payment payment, PaymentFate fate, string why) =>
        payment.Dropped(why, freesId: fate == PaymentFate.Freed, isAbandoned: fate == PaymentFate.Abandoned);

    /// <summary>The ledger has noted signed transactions that the database has forgotten.</summary>
    public static Payment RecoveredAsSent(this Payment payment, ulong? nonce, IEnumerable<PaymentVersion> forgotten) =>
        payment with
        {
            State = PaymentState.Sent,
            Nonce = payment.Nonce ?? nonce,
            GivesWay = false,
            Versions = [.. payment.Versions.Where(version => version.Hash is not null), .. forgotten],
            Receipt = null,
            Moves = [],
            Detail = null,
            Hindrance = null,
            BlockedBy = null,
            FreesId = false,
            IsAbandoned = false,
            IsRejected = false,
        };

    /// <summary>A carried payout in its carrier's state. The fee stays with the carrier, so that sums count it once.</summary>
    public static Payment Mirroring(this Payment payout, Payment carrier) =>
        payout with
        {
            State = carrier.State,
            Detail = carrier.Detail,
            Reason = carrier.Reason,
            Hindrance = carrier.Hindrance,
            HindranceReason = carrier.HindranceReason,
            Versions = [.. carrier.WithoutBytes().Versions.Select(version => version with { MaxFee = 0, FeeCeiling = 0 })],
            Receipt = carrier.Receipt is { } receipt ? receipt with { Fee = 0 } : null,
            FreesId = carrier.FreesId,
            Screening = carrier.Screening,
            IsRejected = carrier.IsRejected,
            StoppedBy = carrier.StoppedBy,
            IsAbandoned = carrier.IsAbandoned,
            Changed = carrier.Changed,
        };

    private static Payment WithSendAnswer(this Payment payment, PaymentVersion sent, SendAnswer answer)
    {
        if (payment.State == PaymentState.Included || payment.LastSigned()?.Hash != sent.Hash)
            return payment;
        if (answer.IsAccepted)
            return payment.State == PaymentState.AwaitsNode ? payment with { State = PaymentState.Sent, Detail = null } : payment;
        if (payment.State == PaymentState.Unknown)
            return payment;
        return answer.Verdict switch
        {
            // An answer, not a failure: most likely this very transaction is in a block.
            SendVerdict.Spent => payment.State == PaymentState.Sent ? payment : payment with { State = PaymentState.Sent, Detail = null },
            SendVerdict.Unknown => payment.State == PaymentState.Sent
                ? payment
                : payment with
                {
                    Detail = $"no blockchain node answers that it has it; the same transaction is sent again ({answer.Detail})",
                    Reason = ReasonKind.BroadcastFailed,
                },
            _ => payment with
            {
                State = PaymentState.AwaitsNode,
                Detail = $"the blockchain nodes don't take it now, and it is sent again: {answer.Detail}",
                Reason = ReasonOf(answer.Verdict),
            },
        };
    }

    private static ReasonKind ReasonOf(SendVerdict verdict) =>
        verdict switch
        {
            SendVerdict.InsufficientFunds => ReasonKind.InsufficientFunds,
            SendVerdict.Underpriced or SendVerdict.ReplacementUnderpriced => ReasonKind.Underpriced,
            SendVerdict.Rejected => ReasonKind.Other,
            _ => ReasonKind.BroadcastFailed,
        };

    private static Payment WaitingForSigner(this Payment payment)
    {
        var (detail, reason) = SignerWait(payment.NeedsCaller());
        return payment with { Detail = detail, Reason = reason };
    }

    private static (string Detail, ReasonKind Reason) SignerWait(bool callerSigns) =>
        callerSigns ? (WaitsForCaller, ReasonKind.CallerSignature) : (WaitsForApprovals, ReasonKind.ApprovalsMissing);

    private static Payment Dropped(this Payment payment, string why, bool freesId, bool isAbandoned) =>
        payment with
        {
            State = PaymentState.Dropped,
            Detail = why,
            FreesId = freesId,
            IsAbandoned = isAbandoned,
        };

    private static Payment Missing(this Payment payment) =>
        payment.Phase() switch
        {
            PaymentPhase.Included => payment.Unmined("the chain has lost its block; it is sent again"),
            PaymentPhase.SpentBeforeCaller or PaymentPhase.SpentBeforeRequest => payment.WaitingForSigner() with
            {
                State = PaymentState.AwaitsSignature,
            },
            PaymentPhase.Unknown => payment.Unmined(null),
            PaymentPhase.Sent when !payment.CanBeSent() => payment.Unmined(null),
            _ => payment,
        };

    // The journal of 0.4.0 kept no bytes, nor did earlier versions of the wallet once a payment had ended.
    private static Payment Unmined(this Payment payment, string? detail) =>
        payment.CanBeSent()
            ? payment with
            {
                State = PaymentState.AwaitsNode,
                Receipt = null,
                Moves = [],
                Detail = detail,
                Reason = detail is null ? null : ReasonKind.BroadcastFailed,
            }
            : payment.InDoubt(
                "it is in no block, and the wallet has only its hash; wait, have a blockchain node send it again, or give it up"
            );

    private static PaymentState StateOf(Sighting.InBlock found) =>
        found switch
        {
            { IsFinal: false } => PaymentState.Included,
            { Version.Cancels: true } => PaymentState.Cancelled,
            { Failure: not null } => PaymentState.Reverted,
            _ => PaymentState.Final,
        };
}
