using System.Collections.Immutable;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// Counts what this enclave lets out under limits over time, before it signs: parallel requests see each other's amounts, and what is
/// signed after a failure was counted. Any thread; not under the vault's gate.
/// </summary>
internal sealed class LimitKeeper(EnclaveClock clock)
{
    /// <summary>What the audit log calls a slice that was drawn.</summary>
    private const string Drawn = "limit.draw";

    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, LimitCount> _counts = [];
    private readonly Payments _payments = new();
    private DateTimeOffset _latest;
    private (Hash256 Record, ImmutableArray<MemberSince> All) _memberships = (default, []);

    /// <summary>Finds permits that have room, and counts what the signature takes of their limits.</summary>
    /// <param name="key">The key.</param>
    /// <param name="reading">What is signed.</param>
    /// <param name="settlement">What the rules say of it.</param>
    /// <param name="claim">Who asks.</param>
    /// <param name="context">The call; its answer waits where a slice is drawn for it.</param>
    public Outcome<RuleVerdict> Reserve(
        VaultKey key,
        SigningReading reading,
        RuleSettlement settlement,
        RuleClaim claim,
        CallContext context
    )
    {
        lock (_gate)
        {
            var state = context.State;
            var now = Now(state);
            var payment = _payments.Of(key.Hash, reading);
            var history = History(state);
            var verdict = settlement.Decide(claim with { Now = now }, use =>
            {
                var (name, part) = (LimitBook.NameOf(key.Hash, use.Limit), LimitPart.Of(use.Limit, key, state, history, now));
                return CountOf(name, use.Limit, state).At(now).TryAdd(payment.Cost(name, use.Amount), out var sum) && sum <= part;
            });
            if (verdict is not RuleVerdict.Admitted admitted)
                return verdict;

            // A payment that was charged before costs nothing again, but its slice may still wait for witnesses.
            var names = admitted.Limits.Select(use => LimitBook.NameOf(key.Hash, use.Limit));
            if (names.Any(name => context.Coming.Limits.Of(name) != state.Limits.Of(name)))
                return SealedVault.Waits();

            var taken = admitted
                .Limits.Select(use => (Name: LimitBook.NameOf(key.Hash, use.Limit), use.Limit, use.Amount))
                .Select(use => (use.Name, use.Limit, use.Amount, Cost: payment.Cost(use.Name, use.Amount)))
                .Where(use => !use.Cost.IsZero)
                .ToList();
            var drawn = new Dictionary<Hash256, LimitCount>();
            foreach (var use in taken)
            {
                // A slice that waits for witnesses isn't in the state yet: nothing else is signed from it.
                var count = CountOf(use.Name, use.Limit, state);
                if (!count.Covers(use.Cost, now) || !state.Limits.Of(use.Name).Contains(count.Slice))
                    drawn[use.Name] = count.Draw(use.Cost, LimitPart.Of(use.Limit, key, state, history, now), now);
            }

            if (drawn.Count > 0 && !Draw(key, drawn, now, context).Is(out _, out var refusal))
                return refusal;
            foreach (var (name, count) in drawn)
                _counts[name] = count;
            foreach (var use in taken)
            {
                _counts[use.Name] = _counts[use.Name].Use(use.Cost, now);
                payment.Charge(use.Name, use.Amount);
            }

            if (taken.Count > 0)
                _payments.Keep(payment);
            return verdict;
        }
    }

    private static Outcome<Done> Draw(VaultKey key, Dictionary<Hash256, LimitCount> drawn, DateTimeOffset now, CallContext context) =>
        context.Change<Done>(
            state =>
                state
                    .Limits.With(drawn.Select(count => KeyValuePair.Create(count.Key, count.Value.Stored)), now)
                    .Is(out var book, out var full)
                    ? new Step<Done>(state.With(book), default)
                    : full,
            _ => new AuditNote(Drawn) { Key = key.Hash }
        );

    private LimitCount CountOf(Hash256 name, RuleLimit limit, VaultState state) =>
        _counts.TryGetValue(name, out var count) ? count : _counts[name] = LimitCount.From(state.Limits.Of(name), limit.Window);

    // Never back: what is counted at a time that lies behind would leave too early once the clock is right again.
    private DateTimeOffset Now(VaultState state)
    {
        var now = clock.NowInSeconds;
        foreach (var known in (DateTimeOffset[])[_latest, state.Limits.Latest])
            now = now > known ? now : known;
        return _latest = now;
    }

    private ImmutableArray<MemberSince> History(VaultState state)
    {
        if (_memberships.Record == state.MembershipHash)
            return _memberships.All;
        var all = state
            .Memberships.Select(record => (record.Time, Nodes: MembershipRecord.Parse(record.Document.Span).Value.Nodes))
            .Select(record => new MemberSince(record.Time, record.Nodes.Length, record.Nodes.Contains(state.Node.Index)));
        _memberships = (state.MembershipHash, [.. all]);
        return _memberships.All;
    }
}
