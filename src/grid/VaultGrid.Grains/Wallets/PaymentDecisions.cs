using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>How a payment moves. Once it is signed, only a final block or a person ends it: no time-out and no node's refusal does. Pure.</summary>
internal static class PaymentDecisions
{
    /// <summary>True where this transaction is the one that waits for its signature.</summary>
    public static bool Awaits(this Payment payment, PaymentVersion version) =>
        payment.Pending() is { } pending && pending.RequestId == version.RequestId && PublicBytes.Equal(pending.Transaction.Span, version.Transaction.Span);

    /// <summary>True where the caller is to bring its first signature. Such a payment may reach the chain without the wallet.</summary>
    public static bool AwaitsCaller(this Payment payment) => payment.Pending() is { RequestId: null } && payment.Versions.Length == 1;

    /// <summary>A transaction is signed.</summary>
    public static Payment WithSignature(this Payment payment, PaymentVersion signed) => !payment.Awaits(signed) ? payment : payment with
    {
        Versions = payment.Versions.SetItem(payment.Versions.Length - 1, signed),
        State = payment.State == PaymentState.Included ? payment.State : PaymentState.AwaitsNode,
        Detail = null,
    };

    /// <summary>A transaction will never be signed: the first takes its payment with it, a replacement leaves it as it was.</summary>
    public static Payment Without(this Payment payment, PaymentVersion version, string why, bool freesId = false)
    {
        if (!payment.Awaits(version)) return payment;
        return payment.Versions.Length == 1
            ? payment with { State = PaymentState.Dropped, Detail = why, FreesId = freesId }
            : payment with { Versions = payment.Versions[..^1], Detail = $"it was not replaced: {why}" };
    }

    /// <summary>The nodes have answered to a transaction, or have not.</summary>
    public static Payment AfterSending(this Payment payment, PaymentVersion sent, SendAnswer answer)
    {
        if (payment.State == PaymentState.Included || payment.LastSigned()?.Hash != sent.Hash) return payment;
        if (answer.IsAccepted) return payment.State == PaymentState.AwaitsNode ? payment with { State = PaymentState.Sent, Detail = null } : payment;
        if (payment.State == PaymentState.Unknown) return payment;
        return answer.Verdict switch
        {
            // An answer, not a failure: most likely this very transaction is in a block.
            SendVerdict.Spent => payment with { State = PaymentState.Sent },
            SendVerdict.Unknown => payment.State == PaymentState.Sent ? payment : payment with { Detail = $"no node answers that it has it; the same transaction is sent again ({answer.Detail})" },
            _ => payment with { State = PaymentState.AwaitsNode, Detail = $"the nodes don't take it now, and it is sent again: {answer.Detail}" },
        };
    }

    /// <summary>The chain has been asked about it.</summary>
    public static Payment After(this Payment payment, Sighting sighting) => sighting switch
    {
        Sighting.InBlock found => payment with { State = StateOf(found), Receipt = found.Receipt, Detail = found.Failure },
        Sighting.Spent => payment with
        {
            State = PaymentState.Unknown,
            Receipt = null,
            Detail = payment.Pending() is { RequestId: null }
                ? "its nonce or coins are spent; if its signer has sent it, it is paid: submit the signed transaction"
                : "its nonce or coins are spent, and the nodes show none of its transactions; find out whether it was paid before you order it again",
        },
        Sighting.Nowhere => payment.State switch
        {
            PaymentState.Included => payment with { State = PaymentState.AwaitsNode, Receipt = null, Detail = "the chain has lost its block; it is sent again" },
            PaymentState.Unknown => payment with { State = payment.LastSigned() is null ? PaymentState.AwaitsSignature : PaymentState.AwaitsNode, Detail = null },
            _ => payment,
        },
        Sighting.Unanswered => payment,
        _ => throw new InvalidOperationException("An unlisted sighting."),
    };

    private static PaymentState StateOf(Sighting.InBlock found) => found switch
    {
        { IsFinal: false } => PaymentState.Included,
        { Version.Cancels: true } => PaymentState.Cancelled,
        { Failure: not null } => PaymentState.Reverted,
        _ => PaymentState.Final,
    };
}
