namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    [MapProperty(nameof(PaymentOrder.Amount), nameof(OrderPayment.Amount), Use = nameof(NullIfAll))]
    [MapperIgnoreTarget(nameof(OrderPayment.Sweep))]
    public static partial OrderPayment ToCommand(PaymentOrder order, string caller);

    public static ReplacePayment ToCommand(ReplacementOrder order, string payment, bool cancels, string caller) =>
        new(payment, cancels, caller, order.FeeCeiling, order.Replaces, cancels && order.GiveUp is true, cancels && order.FreeId is true)
        {
            ByQuorum = order.ByQuorum is true,
            Stops = cancels && order.Stop is true,
        };

    public static Outcome<PaymentState> ToPaymentState(string name)
    {
        var states = Enum.GetValues<PaymentState>();
        return Array.FindIndex(states, state => state.Name() == name) is >= 0 and var index
            ? states[index]
            : new Refusal(
                RefusalCode.PageInvalid,
                $"state is {PaymentQuery.Open}, or one of {string.Join(", ", states.Select(PaymentStateName))}"
            );
    }

    public static PaymentStatus ToStatus(Payment payment) =>
        ToStatus(
            payment,
            detail: DetailOf(payment),
            reason: payment.WaitReason(),
            amount: Whole(payment.Amount, payment.Asset),
            fee: payment.Receipt is { } paid ? Whole(paid.Fee, payment.Coin) : null,
            feeCeiling: Whole(payment.Versions[^1].FeeCeiling, payment.Coin),
            nonce: (long?)payment.Nonce,
            requestId: RequestOf(payment),
            unsigned: payment.KeepsCallerWaiting() ? null : NullIfEmpty(payment.Pending()?.Transaction ?? default),
            hash: payment.Receipt?.Hash ?? payment.LastSigned()?.Hash,
            block: payment.Receipt is { } receipt ? BlockOf(receipt) : null,
            transactions: [.. payment.Versions.Select(version => TransactionOf(version, payment.Coin))],
            blockedBy: payment is { State: PaymentState.AwaitsNode, BlockedBy: { } by }
                ? new((long)by.Nonce, by.Payment, by.RequestId)
                : null,
            gaps: payment is { State: PaymentState.AwaitsSignature, OfferedGaps: { } offered } ? GapsOf(offered, payment.Coin) : null,
            approvedBy: payment.Versions.Select(version => version.Approvers).FirstOrDefault(approvers => approvers is not null),
            fillsGap: payment.Order is null ? true : null,
            idIsFree: payment.FreesId ? true : null,
            rejected: payment.IsRejected ? true : null,
            abandoned: payment.IsAbandoned ? true : null,
            lostEnds: payment.LostEnds.IsEmpty ? null : [.. payment.LostEnds.Select(lost => LostEndOf(lost, payment.Coin))]
        );

    // The stored payment's other members are read above, or are the wallet's own bookkeeping.
    [MapperRequiredMapping(RequiredMappingStrategy.Target)]
    [MapProperty(nameof(Payment.State), nameof(PaymentStatus.State), Use = nameof(PaymentStateName))]
    [MapProperty(nameof(@Payment.Asset.Symbol), nameof(PaymentStatus.Asset))]
    [MapProperty(nameof(@Payment.Asset.Contract), nameof(PaymentStatus.Contract))]
    [MapProperty(nameof(@Payment.Coin.Symbol), nameof(PaymentStatus.Coin))]
    [MapProperty(nameof(@Payment.Batch.Id), nameof(PaymentStatus.Batch))]
    [MapProperty(nameof(Payment.Moves), nameof(PaymentStatus.Moves), Use = nameof(MovesOf))]
    [MapPropertyFromSource(nameof(PaymentStatus.Screening), Use = nameof(ScreeningOf))]
    private static partial PaymentStatus ToStatus(
        Payment payment,
        string? detail,
        RefusalReason? reason,
        string amount,
        string? fee,
        string feeCeiling,
        long? nonce,
        RequestId? requestId,
        ReadOnlyMemory<byte>? unsigned,
        string? hash,
        PaymentBlock? block,
        IReadOnlyList<PaymentTransaction> transactions,
        PaymentBlockage? blockedBy,
        PaymentGaps? gaps,
        IReadOnlyList<string>? approvedBy,
        bool? fillsGap,
        bool? idIsFree,
        bool? rejected,
        bool? abandoned,
        IReadOnlyList<LostPaymentEnd>? lostEnds
    );

    // A missing amount must not become null, which orders everything.
    private static string? NullIfAll(string amount) => PastedText.Trim(amount) == PaymentOrder.All ? null : amount ?? "";

    [UserMapping]
    private static bool FalseIfNull(bool? flag) => flag is true;

    private static PaymentTransaction TransactionOf(PaymentVersion version, AssetUnit coin) =>
        new(version.Cancels, Whole(version.MaxFee, coin), version.Hash);

    // Every payment that waits says for what.
    private static string? DetailOf(Payment payment) =>
        (payment.Detail, payment.Hindrance) switch
        {
            ({ } detail, { } hindrance) => $"{detail}; {hindrance}",
            _ => payment.Detail
                ?? payment.Hindrance
                ?? payment.State switch
                {
                    PaymentState.AwaitsNode => "waits to be sent",
                    PaymentState.Sent => "waits for a block",
                    PaymentState.Included => "waits until its block is final",
                    _ => null,
                },
        };

    // A permit without a screener may have let it through.
    private static ScreeningSummary? ScreeningOf(Payment payment) =>
        payment.Screening?.Holds() is true && payment.LastSigned() is not null ? null : ScreeningMapping.SummaryOf(payment.Screening);

    private static PaymentGaps GapsOf(OfferedGaps gaps, AssetUnit coin) =>
        new([.. gaps.Nonces.Select(nonce => (long)nonce)], Whole(gaps.Fee, coin), gaps.Until);

    private static PaymentBlock BlockOf(PaymentReceipt receipt) => new((long)receipt.BlockNumber, receipt.BlockHash);

    private static IReadOnlyList<PaymentMove>? MovesOf(ImmutableArray<AssetMove> moves) =>
        moves.RemoveAll(IsLogOfCoin) is { IsEmpty: false } tokens ? [.. tokens.Select(MoveOf)] : null;

    // Silos up to 0.4.0 stored the coin's own logs, of EIP-7708 and of ZKsync Era, as moves of a token.
    private static bool IsLogOfCoin(AssetMove move) =>
        move.Asset.Contract?.ToLowerInvariant()
            is "0xfffffffffffffffffffffffffffffffffffffffe"
                or "0x000000000000000000000000000000000000800a";

    private static PaymentMove MoveOf(AssetMove move) =>
        new(move.Asset.Symbol, move.Asset.Contract!, Whole(move.Amount, move.Asset), move.Party, move.IsIncoming);

    private static LostPaymentEnd LostEndOf(LostEnd lost, AssetUnit coin) =>
        new(
            PaymentStateName(lost.State),
            lost.Receipt.Hash,
            BlockOf(lost.Receipt),
            Whole(lost.Receipt.Fee, coin),
            lost.Ended,
            lost.Lost,
            MovesOf(lost.Moves)
        );

    private static string PaymentStateName(PaymentState state) => state.Name();
}
