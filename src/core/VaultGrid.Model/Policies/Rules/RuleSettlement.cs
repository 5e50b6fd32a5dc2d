using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// Finds a permit for each effect of a signature that all permits together allow. An effect takes the first that its claimant satisfies and
/// that has room: those without a limit over time first. What the effects of one signature take of one permit is added up.
/// </summary>
public sealed class RuleSettlement
{
    private readonly SigningReading _reading;
    private readonly ImmutableArray<EffectPermits> _effects;
    private readonly ImmutableArray<ApproverGroup> _groups;
    private readonly int _quorum;

    internal RuleSettlement(
        SigningReading reading,
        ImmutableArray<EffectPermits> effects,
        ImmutableArray<ApproverGroup> groups,
        int quorum
    ) => (_reading, _effects, _groups, _quorum) = (reading, effects, groups, quorum);

    /// <summary>Each effect with the permits that fit it.</summary>
    public IEnumerable<(Effect Effect, IEnumerable<PolicyRule> Permits)> Effects =>
        _effects.Select(one => (one.Effect, one.Permits.Select(permit => permit.Rule)));

    /// <summary>True where every permit for one of the effects has ended, so that no claimant gets the signature.</summary>
    public bool HasEnded(DateTimeOffset now) =>
        _effects.Any(one => one.Permits.All(permit => Lacks(permit.Rule, new RuleClaim { Now = now }) == RuleLack.Ended));

    /// <summary>Decides for one claimant.</summary>
    /// <param name="claim">Who asks, and when.</param>
    /// <param name="hasRoom">Whether a limit over time has room for what the whole signature takes of it.</param>
    public RuleVerdict Decide(RuleClaim claim, Func<LimitUse, bool> hasRoom)
    {
        ArgumentNullException.ThrowIfNull(claim);
        ArgumentNullException.ThrowIfNull(hasRoom);
        var verdict = DecideByPermits(claim, hasRoom);
        if (claim.SweepScreener is not { } screener || claim.ClearedBy.Contains(screener))
            return verdict;
        return verdict switch
        {
            RuleVerdict.Admitted => new RuleVerdict.Unscreened([screener]),
            RuleVerdict.Unscreened others => new RuleVerdict.Unscreened([.. others.Screeners.Union([screener])]),
            _ => verdict,
        };
    }

    private RuleVerdict DecideByPermits(RuleClaim claim, Func<LimitUse, bool> hasRoom)
    {
        var verdict = Decide(claim, hasRoom, _ => true);
        if (verdict is not RuleVerdict.Admitted admitted)
            return verdict;
        var unscreened = admitted.Permits.Select(one => one.Permit).Where(permit => !IsCleared(permit, claim)).ToList();
        if (unscreened.Count == 0)
            return verdict;

        // Another permit may need no verdict: at once, or after a delay that has to begin now.
        return
            Decide(claim, hasRoom, permit => IsCleared(permit, claim))
                is var other
                    and (RuleVerdict.Admitted or RuleVerdict.Waiting { Begun.IsEmpty: false })
            ? other
            : new RuleVerdict.Unscreened([.. unscreened.Select(permit => permit.Screener!).Distinct().Order(StringComparer.Ordinal)]);
    }

    // A cancellation and a filler are judged by their payment's effects, and pay nobody.
    private bool IsCleared(PolicyRule permit, RuleClaim claim) =>
        permit.Screener is not { } screener
        || claim.ClearedBy.Contains(screener)
        || _reading is { IsCancellation: true } or { FeeWithGaps: not null };

    private RuleVerdict Decide(RuleClaim claim, Func<LimitUse, bool> hasRoom, Func<PolicyRule, bool> isOpen)
    {
        var taken = new Dictionary<RuleMatcher, Taking>();
        var chosen = ImmutableArray.CreateBuilder<(Effect, PolicyRule)>(_effects.Length);
        (PolicyRule Permit, DateTimeOffset Until)? waiting = null;
        var waits = new Dictionary<RuleMatcher, DateTimeOffset?>();
        foreach (var (effect, permits) in _effects)
        {
            var lacks = new List<(PolicyRule Permit, RuleLack Lack)>();
            (PolicyRule Permit, DateTimeOffset Until)? soonest = null;
            var found = false;
            foreach (var permit in permits.Where(permit => isOpen(permit.Rule)))
            {
                if (Lacks(permit.Rule, claim) is { } lack)
                {
                    lacks.Add((permit.Rule, lack));
                    continue;
                }

                if (permit.Rule.Delay is { } delay && Since(permit) + delay is var over && over > claim.Now)
                {
                    if (soonest is null || over < soonest.Value.Until)
                        soonest = (permit.Rule, over);
                    continue;
                }

                if (Take(permit, effect, taken, hasRoom) is { } full)
                {
                    lacks.Add((permit.Rule, full));
                    continue;
                }

                chosen.Add((effect, permit.Rule));
                found = true;
                break;
            }

            if (found)
                continue;
            if (soonest is null)
                return new RuleVerdict.Lacking(effect, [.. lacks.OrderByDescending(one => one.Lack)]);
            if (waiting is null || soonest.Value.Until > waiting.Value.Until)
                waiting = soonest;
        }

        if (waiting is var (late, until))
            return new RuleVerdict.Waiting(
                late,
                until,
                [.. waits.Where(wait => wait.Value is null).Select(wait => wait.Key.Rule)],
                claim.Now
            );
        return new RuleVerdict.Admitted(
            chosen.MoveToImmutable(),
            [.. taken.Values.SelectMany(taking => taking.Limits.Values).Where(use => !use.Amount.IsZero)]
        );

        // Asked once, however many effects there are.
        DateTimeOffset Since(RuleMatcher permit)
        {
            if (!waits.TryGetValue(permit, out var since))
                waits.Add(permit, since = claim.Since(permit.Rule));
            return since ?? claim.Now;
        }
    }

    private RuleLack? Lacks(PolicyRule permit, RuleClaim claim)
    {
        if (permit.Ends <= claim.Now)
            return RuleLack.Ended;
        if (claim.Caller is { } caller)
            return permit.Callers.Contains(caller) ? null : RuleLack.Caller;
        if (permit.Callers.Length > 0)
            return RuleLack.Caller;
        if (permit.Approvals.IsEmpty)
            return claim.Approvers.Length >= _quorum ? null : RuleLack.Approvals;
        return permit.Approvals.All(quorum => Count(quorum.Group, claim) >= quorum.Count) ? null : RuleLack.Approvals;
    }

    private int Count(string name, RuleClaim claim)
    {
        var group = _groups.First(group => group.Name == name);
        return claim.Approvers.Count(admin => group.Identities.Contains(admin.Identity));
    }

    private RuleLack? Take(RuleMatcher permit, Effect effect, Dictionary<RuleMatcher, Taking> taken, Func<LimitUse, bool> hasRoom)
    {
        var before = taken.GetValueOrDefault(permit);
        var after = before is null ? new Taking([], []) : new Taking(new(before.Out, StringComparer.Ordinal), new(before.Limits));
        var symbol = effect.Asset is { } asset ? permit.SymbolOf(effect.Chain, asset) : null;
        if (symbol is not null && effect.Amount is { } amount)
        {
            foreach (var unit in permit.UnitsOf(symbol))
            {
                if (
                    !after.Out.GetValueOrDefault(unit).TryAdd(permit.In(unit, symbol, amount)!.Value, out var sum)
                    || sum > permit.MostOf(unit)
                )
                    return RuleLack.Each;
                after.Out[unit] = sum;
            }
        }

        // A filler needs its payment's permits, but only its own fee leaves.
        var leaving = _reading.FeeWithGaps is null ? symbol : null;
        foreach (var limit in permit.Limits)
        {
            // The fee leaves once, whatever else does.
            var use = before?.Limits[limit].Amount ?? permit.In(limit.Symbol, permit.CoinOf(_reading), _reading.Fee) ?? UInt256.Zero;
            if (!limit.IsOnFees && permit.In(limit.Symbol, leaving, effect.Amount ?? default) is { } paid && !use.TryAdd(paid, out use))
                return RuleLack.Total;
            after.Limits[limit] = new LimitUse(limit, use);
            if (!use.IsZero && !hasRoom(after.Limits[limit]))
                return RuleLack.Total;
        }

        taken[permit] = after;
        return null;
    }

    // What one signature takes of one permit: what leaves, by unit, and what that is of its limits over time.
    private sealed record Taking(Dictionary<string, UInt256> Out, Dictionary<RuleLimit, LimitUse> Limits);
}
