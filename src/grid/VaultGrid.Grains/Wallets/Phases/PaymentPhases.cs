using static VaultGrid.Grains.Wallets.PaymentPhase;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads a payment's phase from what is stored of it. A payout that another carries has its carrier's phase.</summary>
internal static class PaymentPhases
{
    public static PaymentPhase Phase(this Payment payment) =>
        (payment.State, payment.Versions) switch
        {
            (PaymentState.AwaitsSignature, [{ RequestId: null }]) => PhaseWithCaller(payment),
            (PaymentState.AwaitsSignature, _) => PhaseWithRequest(payment),
            (PaymentState.AwaitsNode or PaymentState.Sent, [.., { Hash: null }]) => AwaitsReplacement,
            (PaymentState.AwaitsNode, _) => AwaitsNode,
            (PaymentState.Sent, _) => Sent,
            (PaymentState.Included, _) => Included,
            (PaymentState.Unknown, [{ Hash: null, RequestId: null }]) => SpentBeforeCaller,
            (PaymentState.Unknown, [{ Hash: null }]) => SpentBeforeRequest,
            (PaymentState.Unknown, _) => Unknown,
            (PaymentState.Final, _) => Final,
            (PaymentState.Reverted, _) => Reverted,
            (PaymentState.Cancelled, _) => Cancelled,
            (PaymentState.Dropped, _) => Dropped,
            _ => throw new ArgumentOutOfRangeException(nameof(payment), payment.State, "Not a payment's state."),
        };

    /// <summary>True for a payment that its caller is to sign, and that gets its nonce only after screening.</summary>
    public static bool AwaitsNonceAfterScreening(this Payment payment) => payment.Phase() is Inquiring or AwaitsRepetition;

    /// <summary>True where its caller signs it by an own call as soon as it has a nonce or coins, and in no other way.</summary>
    public static bool IsSignedAtOnce(this Payment payment) => payment.IsPrompt || payment.AwaitsNonceAfterScreening();

    /// <summary>True where the caller is to bring its first signature. Such a payment may reach the chain without the wallet.</summary>
    public static bool NeedsCaller(this Payment payment) =>
        payment.Phase() is Inquiring or AwaitsRepetition or CallerAwaitsScreening or AwaitsCaller or SpentBeforeCaller;

    /// <summary>True where its first signature is to come from its request. Until then the chain can have nothing of it.</summary>
    public static bool NeedsRequest(this Payment payment) =>
        payment.Phase() is GivesWay or AwaitsApprovals or AwaitsBatch or Renumbered or FillsGap or SpentBeforeRequest;

    /// <summary>True where that request is an item of its batch's request, also after its nonce was spent.</summary>
    public static bool NeedsBatch(this Payment payment) => payment.NeedsRequest() && PhaseWithRequest(payment) is AwaitsBatch;

    /// <summary>The request that people approved, where its only transaction has another nonce than they saw; otherwise null.</summary>
    public static RequestId? RenumberedFrom(this Payment payment) =>
        payment is { Order: not null, Versions: [var first] } ? first.ApprovedIn : null;

    /// <summary>The request that administrators approve for its unsigned transaction: its batch's, or its own.</summary>
    public static RequestId? AwaitedRequest(this Payment payment) =>
        payment is { Batch: { } batch, Versions: [_] } ? batch.Request : payment.Pending()?.RequestId;

    public static bool HasTransaction(this Payment? payment, string hash) => payment?.Versions.Any(version => version.Hash == hash) is true;

    private static PaymentPhase PhaseWithCaller(Payment payment)
    {
        if (payment.GivesWay)
            return payment.Screening?.Holds() is true ? Inquiring : AwaitsRepetition;
        return payment.KeepsCallerWaiting() ? CallerAwaitsScreening : AwaitsCaller;
    }

    private static PaymentPhase PhaseWithRequest(Payment payment) =>
        payment switch
        {
            { Batch: { Carrier: null } } => AwaitsBatch,
            _ when payment.RenumberedFrom() is not null => Renumbered,
            { Versions: [{ ApprovedIn: not null }] } => FillsGap,
            { GivesWay: true } => GivesWay,
            _ => AwaitsApprovals,
        };
}
