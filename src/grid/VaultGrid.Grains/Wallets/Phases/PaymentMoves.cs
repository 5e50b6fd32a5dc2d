using static VaultGrid.Grains.Wallets.PaymentPhase;
using static VaultGrid.Grains.Wallets.PaymentTrigger;

namespace VaultGrid.Grains.Wallets;

/// <summary>Every change of phase that <see cref="PaymentDecisions"/> makes. Any event may also leave the phase as it is.</summary>
internal static class PaymentMoves
{
    private static readonly ImmutableArray<PaymentPhase> Inquiry = [Inquiring, AwaitsRepetition];
    private static readonly ImmutableArray<PaymentPhase> WithCaller = [CallerAwaitsScreening, AwaitsCaller];
    private static readonly ImmutableArray<PaymentPhase> WithRequest = [GivesWay, AwaitsApprovals, AwaitsBatch, Renumbered, FillsGap];
    private static readonly ImmutableArray<PaymentPhase> SpentUnsigned = [SpentBeforeCaller, SpentBeforeRequest];
    private static readonly ImmutableArray<PaymentPhase> InFlight = [AwaitsNode, Sent, AwaitsReplacement, Included, Unknown];
    private static readonly ImmutableArray<PaymentPhase> Booked = [Final, Reverted, Cancelled];

    public static readonly ImmutableArray<Row> Table =
    [
        new(Inquiry, Screened, Inquiry),
        new(WithCaller, Screened, WithCaller),
        new(Inquiry, NonceAssigned, WithCaller),
        new([GivesWay], NonceAssigned, [AwaitsApprovals, Renumbered]),
        new([AwaitsApprovals, Renumbered], Displaced, [GivesWay]),
        new([.. WithCaller, .. WithRequest, .. SpentUnsigned, AwaitsReplacement, Unknown], Signed, [AwaitsNode]),
        new([.. Inquiry, .. WithCaller, .. WithRequest, .. SpentUnsigned], Withdrawn, [Dropped]),
        new([AwaitsReplacement], Withdrawn, [AwaitsNode, Sent]),
        new([AwaitsNode, Sent], Outbid, [AwaitsReplacement]),
        new([AwaitsNode, Sent], Offered, [AwaitsNode, Sent]),
        new([Sent], Blocked, [AwaitsNode]),
        new(InFlight, Mined, [Included, .. Booked]),
        new(WithCaller, Spent, [SpentBeforeCaller]),
        new(WithRequest, Spent, [SpentBeforeRequest]),
        new(InFlight, Spent, [Unknown]),
        new([SpentBeforeCaller], Missing, WithCaller),
        new([SpentBeforeRequest], Missing, WithRequest),
        new([Included, Unknown], Missing, [AwaitsNode, AwaitsReplacement]),
        new([Sent, Included], Missing, [Unknown]),
        new([.. SpentUnsigned, Unknown], GivenUp, [Dropped]),
        new(Booked, Reopened, [AwaitsNode, Unknown]),
        new([.. Inquiry, .. WithCaller, .. WithRequest, .. SpentUnsigned], Recovered, [Sent, Dropped]),
        new([.. InFlight, .. Booked, Dropped], Recovered, [Sent]),
    ];

    /// <summary>True where the table has this move. Recovery skips phases, so its rows count for nothing else.</summary>
    public static bool IsListed(PaymentPhase from, PaymentPhase to, bool isRecovery) =>
        from == to || Table.Any(row => (row.Trigger == Recovered) == isRecovery && row.From.Contains(from) && row.To.Contains(to));

    public sealed record Row(ImmutableArray<PaymentPhase> From, PaymentTrigger Trigger, ImmutableArray<PaymentPhase> To);
}
