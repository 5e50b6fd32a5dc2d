namespace VaultGrid.Simulation;

/// <summary>Why a payment is refused, waits, or ends unpaid.</summary>
internal enum Cause
{
    /// <summary>A part of the grid or a blockchain node doesn't answer. Every unknown sentence counts as this.</summary>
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
}

/// <summary>Reads the cause out of what the grid says. A waiting payment has only a sentence.</summary>
internal static class Causes
{
    // The first row that fits counts.
    private static readonly (Cause Cause, string[] Words)[] Sentences =
    [
        (Cause.Machines, ["blockchain nodes (", "can't sign now", "waits for a majority"]),
        (Cause.Contention, ["has just taken the same"]),
        (Cause.Displaced, ["its nonce or coins are spent"]),
        (Cause.Gap, ["the account's next payment"]),
        (Cause.EarlierPayment, ["waits for payment", "later payments waited"]),
        (Cause.Fees, ["less than the base fee", "less than the nodes estimate"]),
        (Cause.UnderWay, ["its replacement", "it was not replaced"]),
        (Cause.Funds, ["the account has", "can spend", "must keep", "more than is cleared", "insufficient funds", " and needs "]),
        (Cause.Freeze, ["frozen"]),
        (Cause.Total, [": this takes "]),
        (Cause.Rules, ["do not permit"]),
        (Cause.Keeper, ["waits for its keeper"]),
        (Cause.Expiry, ["expired"]),
        (Cause.Delay, ["wait until", "waits until 2"]),
        (Cause.Approvals, ["approvals"]),
        (Cause.ListedPayee, ["refused by client/screen"]),
        (Cause.Verdict, ["waits for screening", "verdict"]),
        (Cause.NewPolicy, ["new policy"]),
        (Cause.Cancellation, ["cancelled"]),
        (Cause.UnderWay, ["waits for a block", "its block is final", "waits to be sent", "the caller's signature", "it is cleared"]),
    ];

    public static Cause Of(Refusal refusal) => refusal.Code == RefusalCode.ChainFunds ? Cause.Funds : In(refusal.Detail);

    public static Cause Of(PaymentStatus payment) => In(payment.Detail ?? payment.State);

    private static Cause In(string sentence) =>
        Array.Find(Sentences, row => row.Words.Any(words => sentence.Contains(words, StringComparison.Ordinal))).Cause;
}
