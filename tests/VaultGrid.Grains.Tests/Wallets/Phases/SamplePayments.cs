using VaultGrid.Grains.Wallets;
using static VaultGrid.Grains.Wallets.PaymentPhase;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments of every phase, in each shape that moves differently. No decision has made them.</summary>
internal static class SamplePayments
{
    public static readonly Screening Asked = new(default, ["screen"], DateTimeOffset.UnixEpoch) { State = ScreeningState.Waiting };
    public static readonly Screening Cleared = Asked with { State = ScreeningState.Cleared };
    public static readonly PaymentReceipt Receipt = new("0x1", 1, "0xb1", 1);

    public static readonly PaymentVersion Unsigned = new()
    {
        Transaction = new byte[1],
        MaxFee = 1,
        FeeCeiling = 4,
        Expires = DateTimeOffset.UnixEpoch,
    };
    public static readonly PaymentVersion Requested = Unsigned with { RequestId = Id(1) };
    public static readonly PaymentVersion WithOtherNonce = Unsigned with { RequestId = Id(2), ApprovedIn = Id(1) };

    private static readonly PaymentVersion Item = Unsigned with { RequestId = Id(3) };
    private static readonly PaymentVersion Filler = Unsigned with { RequestId = Id(4), ApprovedIn = Id(1) };
    private static readonly PaymentVersion HashOnly = Requested with { Hash = Receipt.Hash };
    private static readonly PaymentVersion Sendable = HashOnly with { Raw = new byte[1] };

    public static Payment Ordered { get; } =
        new()
        {
            Account = "a",
            Id = "p",
            Number = 1,
            Order = default(Hash256),
            Chain = "eip155:1",
            To = "0xb",
            Amount = 1,
            Asset = new("ETH", 18, null),
            Coin = new("ETH", 18, null),
            Purpose = "rent",
            Caller = "desk",
            Nonce = 7,
            Ordered = DateTimeOffset.UnixEpoch,
            Versions = [Unsigned],
        };

    public static Payment[] In(PaymentPhase phase) =>
        phase switch
        {
            Inquiring => [Ordered with { GivesWay = true, Nonce = null, Screening = Asked }],
            AwaitsRepetition => [Ordered with { GivesWay = true, Nonce = null, Screening = Cleared }],
            CallerAwaitsScreening => [Ordered with { Screening = Asked }],
            AwaitsCaller => [Ordered, Ordered with { Screening = Cleared }],
            GivesWay => [Ordered with { GivesWay = true, Nonce = null, Versions = [Requested] }],
            AwaitsApprovals =>
            [
                Ordered with
                {
                    Versions = [Requested],
                },
                Ordered with
                {
                    Versions = [Requested],
                    Screening = Asked,
                },
                Ordered with
                {
                    Versions = [Requested],
                    Order = null,
                },
                Ordered with
                {
                    Versions = [Requested],
                    Batch = new("march", Id(1), Carrier: Ordered.Id),
                },
            ],
            AwaitsBatch => [Ordered with { Versions = [Item], Batch = new("march", Id(1), Carrier: null) }],
            Renumbered => [Ordered with { Versions = [WithOtherNonce] }],
            FillsGap => [Ordered with { Versions = [Filler], Order = null }],
            SpentBeforeCaller => Spent(CallerAwaitsScreening, AwaitsCaller),
            SpentBeforeRequest => Spent(GivesWay, AwaitsApprovals, AwaitsBatch, Renumbered, FillsGap),
            AwaitsNode => With(PaymentState.AwaitsNode, [Sendable]),
            Sent => With(PaymentState.Sent, [Sendable], [HashOnly]),
            AwaitsReplacement => [.. With(PaymentState.AwaitsNode, [Sendable, Unsigned]), .. With(PaymentState.Sent, [Sendable, Unsigned])],
            Included => InBlock(PaymentState.Included, [Sendable], [HashOnly], [Sendable, Unsigned]),
            Unknown => With(PaymentState.Unknown, [Sendable], [HashOnly], [Sendable, Unsigned]),
            Final => InBlock(PaymentState.Final, [Sendable], [HashOnly], [Sendable, Unsigned]),
            Reverted => InBlock(PaymentState.Reverted, [Sendable], [HashOnly]),
            Cancelled => InBlock(PaymentState.Cancelled, [Sendable], [HashOnly]),
            Dropped => With(PaymentState.Dropped, [Unsigned], [Requested], [HashOnly]),
            _ => throw new ArgumentOutOfRangeException(nameof(phase), phase, "A phase without samples."),
        };

    private static RequestId Id(int number) => RequestId.At(DateTimeOffset.UnixEpoch.AddDays(number), new byte[16]);

    private static Payment[] Spent(params PaymentPhase[] before) =>
        [.. before.SelectMany(In).Select(payment => payment with { State = PaymentState.Unknown })];

    private static Payment[] With(PaymentState state, params ImmutableArray<PaymentVersion>[] shapes) =>
        [.. shapes.Select(versions => Ordered with { State = state, Versions = versions })];

    private static Payment[] InBlock(PaymentState state, params ImmutableArray<PaymentVersion>[] shapes) =>
        [.. With(state, shapes).Select(payment => payment with { Receipt = Receipt })];
}
