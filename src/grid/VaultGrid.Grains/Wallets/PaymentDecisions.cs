using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// How a payment moves. Once it is signed, only a final block or a person ends it: no time-out and no node's refusal does. Pure.
/// </summary>
internal static class PaymentDecisions
{
    public const string WaitsForCaller = "waits for the caller's signature";

    /// <summary>True where this transaction is the one that waits for its signature.</summary>
    public static bool Awaits(this Payment payment, PaymentVersion version) =>
        payment.Pending() is { } pending
        && pending.RequestId == version.RequestId
        && PublicBytes.Equal(pending.Transaction.Span, version.Transaction.Span);

    /// <summary>True where the caller is to bring its first signature. Such a payment may reach the chain without the wallet.</summary>
    public static bool AwaitsCaller(this Payment payment) => payment.Pending() is { RequestId: null } && payment.Versions.Length == 1;

    /// <summary>True where its first signature is to come from its request. Until then the chain can have nothing of it.</summary>
    public static bool AwaitsApprovals(this Payment payment) =>
        payment.Pending() is { RequestId: not null } && payment.Versions.Length == 1;

    /// <summary>True where it is signed, and the signed bytes are at hand.</summary>
    public static bool CanBeSent(this Payment payment) => payment.LastSigned() is { Raw.IsEmpty: false };

    public static ChainBlock Block(this PaymentReceipt receipt) => new(receipt.BlockNumber, receipt.BlockHash);

    /// <summary>A transaction is signed.</summary>
    public static Payment WithSignature(this Payment payment, PaymentVersion signed) =>
        !payment.Awaits(signed)
            ? payment
            : payment with
            {
                Versions = payment.Versions.SetItem(payment.Versions.Length - 1, signed),
                State = payment.State == PaymentState.Included ? payment.State : PaymentState.AwaitsNode,
                Detail = null,
                Hindrance = null,
            };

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
        var mayBePaid = payment.State == PaymentState.Unknown || payment.Versions[0].MayBeSigned;
        return payment.Versions.Length == 1
            ? payment with
            {
                State = PaymentState.Dropped,
                Detail = why,
                FreesId = freesId && !mayBePaid,
                IsAbandoned = mayBePaid,
            }
            : payment with
            {
                Versions = payment.Versions[..^1],
                Detail = $"it was not replaced: {why}",
            };
    }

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
    public static Payment Superseded(this Payment payment, PaymentVersion version) =>
        payment.Versions switch
        {
            [{ MayBeSigned: false }] when payment.State != PaymentState.Unknown => payment.Without(
                version,
                "the key has a new policy; order it anew, under the same id",
                freesId: true
            ),
            [_] => payment.Without(
                version,
                "the key has a new policy, and an enclave may have signed it before; check the chain, then take a new id"
            ),
            _ => payment.Without(version, "the key has a new policy"),
        };

    /// <summary>The nodes have answered to a transaction, or have not.</summary>
    public static Payment AfterSending(this Payment payment, PaymentVersion sent, SendAnswer answer)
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
                },
            _ => payment with
            {
                State = PaymentState.AwaitsNode,
                Detail = $"the blockchain nodes don't take it now, and it is sent again: {answer.Detail}",
            },
        };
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
                Hindrance = null,
            },
            Sighting.Spent => payment.InDoubt(
                payment.Pending() is { RequestId: null }
                    ? "its nonce or coins are spent; if its signer has sent it, it is paid: submit the signed transaction"
                    : "its nonce or coins are spent, and the blockchain nodes show none of its transactions; "
                        + "find out whether it was paid before you order it again"
            ),
            Sighting.Nowhere nowhere => (
                payment.State switch
                {
                    PaymentState.Included => payment.Unmined("the chain has lost its block; it is sent again"),
                    PaymentState.Unknown when payment.LastSigned() is null => payment with
                    {
                        State = PaymentState.AwaitsSignature,
                        Detail = WaitsForCaller,
                    },
                    PaymentState.Unknown => payment.Unmined(null),
                    PaymentState.Sent when !payment.CanBeSent() => payment.Unmined(null),
                    _ => payment,
                }
            ) with
            {
                Hindrance = nowhere.Hindrance,
            },
            Sighting.Unanswered unanswered => payment with
            {
                Hindrance = $"the blockchain nodes don't say where it stands ({unanswered.Refusal.Detail})",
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

    // The journal keeps no bytes, nor did earlier versions of the wallet once a payment had ended.
    private static Payment Unmined(this Payment payment, string? detail) =>
        payment.CanBeSent()
            ? payment with
            {
                State = PaymentState.AwaitsNode,
                Receipt = null,
                Moves = [],
                Detail = detail,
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
