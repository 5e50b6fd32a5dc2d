using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// Counts what this enclave lets out under limits over time, before it signs: parallel requests see each other's amounts, and what is
/// signed after a failure was counted. Enclave.Contracts/Totals/SPEC.md has the argument. Any thread; not under the vault's gate.
/// </summary>
internal sealed class LimitKeeper(EnclaveClock clock)
{
    // In nonces and outputs.
    private const int WishRoom = 8192;

    private readonly Lock _gate = new();
    private readonly LiveTallies _tallies = new();
    private readonly Payments _payments = new();
    private readonly RecentlyUsed<(Hash256 Key, Hash256 Ticket), Wish> _wishes = new(WishRoom, wish => wish.Payment.Spends.Count);
    private DateTimeOffset _latest;
    private MemberHistory? _members;

    /// <summary>Finds permits that have room, and counts what the signature takes of their limits.</summary>
    /// <param name="key">The key.</param>
    /// <param name="reading">What is signed.</param>
    /// <param name="settlement">What the rules say of it.</param>
    /// <param name="claim">Who asks.</param>
    /// <param name="asker">Its ticket and signers.</param>
    /// <param name="context">The call; its answer waits where a slice is drawn for it.</param>
    public Outcome<RuleVerdict> Reserve(
        VaultKey key,
        SigningReading reading,
        RuleSettlement settlement,
        RuleClaim claim,
        RuleAsker asker,
        CallContext context
    )
    {
        lock (_gate)
        {
            var state = context.State;
            var now = Now(state);
            claim = claim with { Now = now };
            var unlimited = settlement.Decide(claim, _ => true);
            if (unlimited is RuleVerdict.Admitted { Limits.IsEmpty: true })
                return unlimited;

            var circle = CircleOf(key, state);
            var payment = _payments.Of(key.Hash, reading);
            var bill = new PaymentBill(payment, circle.TabOf(asker.Signers), limit => _tallies.CountOf(limit, circle, state, now), now);
            var verdict = settlement.Decide(claim, bill.FitsAlone);
            if (verdict is RuleVerdict.Admitted admitted)
                return Charge(admitted, bill, circle, now, context);

            // A wish that can't be granted still tells the silo which total is short.
            var pooled = settlement.Decide(claim, bill.FitsPooled);
            if ((pooled as RuleVerdict.Admitted ?? unlimited as RuleVerdict.Admitted) is { } wanted)
                _wishes.Set((key.Hash, asker.Ticket), new Wish(payment, asker.Signers, wanted.Limits, now + LimitTimes.WishLife));
            return verdict is RuleVerdict.Lacking && pooled is RuleVerdict.Unscreened or RuleVerdict.Waiting ? pooled : verdict;
        }
    }

    /// <summary>States this enclave's counts, after its step with the other holders' statements if there are any.</summary>
    /// <param name="key">The key.</param>
    /// <param name="call">Names the totals and wishes.</param>
    /// <param name="others">Statements that holders of the key have signed.</param>
    /// <param name="context">The call; its answer waits for the step.</param>
    public Outcome<CountStatement> State(VaultKey key, CountCall call, IReadOnlyList<CountStatement> others, CallContext context)
    {
        lock (_gate)
        {
            if (LiveTallies.AwaitWitnesses(call.Totals, context))
                return SealedVault.Waits();
            var state = context.State;
            var now = Now(state);
            var circle = CircleOf(key, state);
            var own = Statement();
            if (others.Count == 0)
                return own;
            if (!own.IsCompletedBy(others))
                return new Refusal(
                    RefusalCode.SessionMismatch,
                    "counts are pooled with one statement of each holder, about the same version"
                );
            return _tallies
                .Pool(new PoolingStep(own, others, call.Tickets).Changed, circle, now, context)
                .Then<CountStatement>(_ => Statement());

            CountStatement Statement()
            {
                var limits = key.Policies.Current.Rules is { } rules ? RuleLimits.Of(rules) : [];
                var asked = limits.Where(limit => call.Totals.Contains(TotalCount.NameOf(key.Hash, limit)));
                return new CountStatement(
                    state.Node,
                    circle.Name,
                    circle.Holders,
                    circle.Signers,
                    now,
                    [.. asked.Select(limit => circle.WithLosses(_tallies.CountOf(limit, circle, state, now), now))],
                    [.. call.Tickets.Select(ticket => WishFor(ticket, circle, state, now)).OfType<PaymentWish>()]
                );
            }
        }
    }

    /// <summary>Stores the exact counts before the enclave stops. Where that fails, the slices count as after a crash.</summary>
    public void ReturnSlices(CallContext context)
    {
        lock (_gate)
            _ = _tallies.ReturnSlices(Now(context.State), context);
    }

    private Outcome<RuleVerdict> Charge(
        RuleVerdict.Admitted admitted,
        PaymentBill bill,
        LimitCircle circle,
        DateTimeOffset now,
        CallContext context
    )
    {
        // A payment that was charged before costs nothing again, but its slice may still wait for witnesses.
        if (LiveTallies.AwaitWitnesses(admitted.Limits.Select(use => TotalCount.NameOf(circle.Key, use.Limit)), context))
            return SealedVault.Waits();
        var grown = admitted.Limits.Select(bill.After).Where(one => !one.Cost.IsZero).ToList();
        if (_tallies.Spend(grown, circle, now, context).Refusal is { } refusal)
            return refusal;
        _payments.Keep(bill.Paid(admitted.Limits));
        return admitted;
    }

    // Priced now: another part or version of the payment may have been admitted since.
    private PaymentWish? WishFor(Hash256 ticket, LimitCircle circle, VaultState state, DateTimeOffset now)
    {
        if (_wishes.Find((circle.Key, ticket)) is not { } wish || now > wish.Until)
            return null;
        var payment = _payments.Of(circle.Key, wish.Payment.Spends, wish.Payment.Effects);
        var bill = new PaymentBill(payment, circle.TabOf(wish.Signers), limit => _tallies.CountOf(limit, circle, state, now), now);
        return new PaymentWish(ticket, payment.Name, [.. wish.Uses.Select(use => bill.ChargeOf(use, admitted: wish.Until))]);
    }

    // Never back: what is counted at a time that lies behind would leave too early once the clock is right again.
    private DateTimeOffset Now(VaultState state)
    {
        var now = clock.NowInSeconds;
        foreach (var known in (DateTimeOffset[])[_latest, state.Limits.Latest, LiveTallies.BookOf(state).Latest])
            now = now > known ? now : known;
        return _latest = now;
    }

    private LimitCircle CircleOf(VaultKey key, VaultState state)
    {
        if (_members is null || _members.Newest != state.MembershipHash)
            _members = new MemberHistory(state);
        return new LimitCircle(key, state, _members);
    }

    private sealed record Wish(Payments.Payment Payment, IReadOnlyList<NodeId> Signers, IReadOnlyList<LimitUse> Uses, DateTimeOffset Until);
}
