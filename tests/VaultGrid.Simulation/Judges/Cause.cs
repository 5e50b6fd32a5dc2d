namespace VaultGrid.Simulation;

/// <summary>Why a payment is refused, waits, or ends unpaid.</summary>
internal enum Cause
{
    /// <summary>A part of the grid or a blockchain node doesn't answer. Every other reason counts as this.</summary>
    Machines,

    /// <summary>The usual next thing, such as a block. Only the bound on progress judges it.</summary>
    UnderWay,
    Approvals,
    Delay,
    Freeze,
    Rules,
    Total,
    Funds,
    Fees,
    Verdict,
    ListedPayee,
    EarlierPayment,

    /// <summary>No payment has an earlier nonce.</summary>
    Gap,
    Keeper,

    /// <summary>Another payment has taken its coins at the same moment.</summary>
    Contention,

    /// <summary>Another transaction has spent its nonce or coins.</summary>
    Displaced,
    Expiry,
    Cancellation,
    NewPolicy,

    /// <summary>Its payee was removed after it was signed.</summary>
    Removal,
}

/// <summary>Translates the grid's reasons into the model's causes.</summary>
internal static class Causes
{
    // A payment that has ended has only a sentence, which a refusal may quote. The first row that fits counts.
    private static readonly (Cause Cause, string[] Words)[] Endings =
    [
        (Cause.EarlierPayment, ["later payments waited"]),
        (Cause.Funds, ["the account has", "more than is cleared", " and needs "]),
        (Cause.Expiry, ["expired"]),
        (Cause.ListedPayee, ["refused by client/screen"]),
        (Cause.NewPolicy, ["new policy"]),
        (Cause.Cancellation, ["cancelled"]),
    ];

    public static Cause Of(Refusal refusal) => refusal.Reason is null ? OfEnding(refusal.Detail) : Of(refusal.Reason);

    public static Cause Of(PaymentStatus payment) =>
        payment.StoppedBy is not null ? Cause.Removal
        : PaymentStates.IsEnd(payment.State) ? OfEnding(payment.Detail ?? payment.State)
        : Of(payment.Reason);

    private static Cause OfEnding(string sentence) =>
        Endings
            .Where(row => row.Words.Any(words => sentence.Contains(words, StringComparison.Ordinal)))
            .Select(row => row.Cause)
            .FirstOrDefault(Of(ErrorMessageParser.ParseWaitReason(sentence)));

    private static Cause Of(RefusalReason? reason) =>
        reason?.Kind switch
        {
            ReasonKind.InProgress or ReasonKind.CallerSignature or ReasonKind.NotReplaced => Cause.UnderWay,
            ReasonKind.ApprovalsMissing => Cause.Approvals,
            ReasonKind.Delay => Cause.Delay,
            ReasonKind.Frozen => Cause.Freeze,
            ReasonKind.NotPermitted => Cause.Rules,
            ReasonKind.TotalExhausted or ReasonKind.TotalTooSmall or ReasonKind.TotalFreesTooLate => Cause.Total,
            ReasonKind.InsufficientFunds or ReasonKind.FundsHeld => Cause.Funds,
            ReasonKind.Underpriced or ReasonKind.FeeAboveCeiling => Cause.Fees,
            ReasonKind.ScreeningPending => Cause.Verdict,
            ReasonKind.ScreeningRefused => Cause.ListedPayee,
            ReasonKind.EarlierPayment => Cause.EarlierPayment,
            ReasonKind.DepositsUnread when reason.Nonce is not null => Cause.EarlierPayment,
            ReasonKind.NonceGap => Cause.Gap,
            ReasonKind.KeeperUnavailable => Cause.Keeper,
            ReasonKind.Contention => Cause.Contention,
            ReasonKind.Displaced => Cause.Displaced,
            _ => Cause.Machines,
        };
}
