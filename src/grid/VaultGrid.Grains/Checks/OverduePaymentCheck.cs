using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>
/// No payment is overdue, whatever holds it up. A wait for people, a rule or finality is normal, and warns after hours. Any other wait
/// fails after minutes.
/// </summary>
internal sealed class OverduePaymentCheck(IWalletStore store, IGrainFactory grains, WalletChains chains, TimeProvider time) : IGridCheck
{
    private static readonly TimeSpan UntilSent = TimeSpan.FromMinutes(5);

    private readonly WaitingPayments _payments = new(store, grains, time);
    private Dictionary<(string Account, long Number), Waiting> _waits = [];

    public string Name => "payments";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var counts = await store.CountUnderWayAsync(CancellationToken.None);
        var payments = counts.Count == 0 ? [] : await _payments.ListAsync();
        var now = time.GetUtcNow();
        round.Payments =
        [
            .. from alike in payments.GroupBy(payment => payment.State)
            select new OpenPayments(alike.Key, counts.GetValueOrDefault(alike.Key), alike.Min(payment => payment.Ordered)),
        ];
        _waits = payments.ToDictionary(KeyOf, payment => WaitOf(payment, now));
        List<CheckFinding> findings =
        [
            .. from payment in payments
            let level = LevelOf(payment, now)
            where level != CheckLevel.Ok
            group payment by (Owner: AccountOrigin.OwnerOf(payment.Account), Level: level) into overdue
            select Describe(overdue.Key.Owner, overdue.Key.Level, [.. overdue], now),
        ];
        return findings.DefaultIfEmpty(Findings.Ok("the wallet", "no payment is overdue"));
    }

    private static (string, long) KeyOf(Payment payment) => (payment.Account, payment.Number);

    private static bool IsNormalWait(Payment payment) =>
        payment.WaitReason()?.Kind switch
        {
            ReasonKind.InProgress => payment.State == PaymentState.Included,
            ReasonKind.Displaced => true,

            // A signed payment is stuck, even if its replacement only waits for approvals.
            ReasonKind.ApprovalsMissing
            or ReasonKind.CallerSignature
            or ReasonKind.Delay
            or ReasonKind.ScreeningPending
            or ReasonKind.Frozen
            or ReasonKind.TotalExhausted => payment.State == PaymentState.AwaitsSignature,
            _ => false,
        };

    private static CheckFinding Describe(string account, CheckLevel level, List<Payment> overdue, DateTimeOffset now)
    {
        var oldest = overdue.MinBy(payment => payment.Ordered)!;
        var reason = oldest.WaitReason() is { Kind: not ReasonKind.InProgress } why ? $" ({why.Name})" : "";
        var others = overdue.Count > 1 ? $", and {overdue.Count - 1} more are overdue" : "";
        return Findings.OfAccount(
            level,
            account,
            $"payment {oldest.Id} is still {oldest.State.Name()}{reason} after {(now - oldest.Ordered).InWords()}{others}",
            $"'vaultgrid wallet status {oldest.Account} {oldest.Id}' says what it waits for (docs/build/payments.md)"
        );
    }

    private Waiting WaitOf(Payment payment, DateTimeOffset now)
    {
        var before = _waits.GetValueOrDefault(KeyOf(payment));
        return new(
            LastNormal: IsNormalWait(payment) ? now : before?.LastNormal ?? payment.Ordered,
            Included: payment.State == PaymentState.Included ? before?.Included ?? payment.Changed : null
        );
    }

    private CheckLevel LevelOf(Payment payment, DateTimeOffset now)
    {
        var wait = _waits[KeyOf(payment)];
        if (IsNormalWait(payment))
        {
            var since = wait.Included ?? payment.WaitReason()?.Until ?? payment.Ordered;
            return now - since > Findings.LongestNormalWait ? CheckLevel.Warning : CheckLevel.Ok;
        }

        var waitsForBlock =
            payment.State is PaymentState.Sent or PaymentState.Unknown || payment.WaitReason()?.Kind == ReasonKind.EarlierPayment;
        var blockTime = waitsForBlock && chains.Find(payment.Chain).Is(out var chain, out _) ? chain.LongestBlockTime : TimeSpan.Zero;
        return now - wait.LastNormal > UntilSent + blockTime ? CheckLevel.Failed : CheckLevel.Ok;
    }

    /// <summary>The times from which a payment's waits count. Its own time of change won't do, since every hindrance sets that.</summary>
    /// <param name="LastNormal">When it was last seen in a normal wait, or else ordered.</param>
    /// <param name="Included">Since when it is known to be in a block.</param>
    private sealed record Waiting(DateTimeOffset LastNormal, DateTimeOffset? Included);
}
