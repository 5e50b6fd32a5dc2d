using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Node;

/// <summary>
/// A user's key as <see cref="RuleGate"/> sees it. The counts are in the account, which a cycle stores before any answer leaves.
/// </summary>
/// <remarks>
/// A node with one in d parts of the totals counts each amount d times against the whole. So its part can be halved at any time, and both
/// halves go on with the same counts (Tunnels/SPEC.md, "Totals").
/// </remarks>
internal sealed class RuledUserKey(Account account, UserKey key, DateTimeOffset clock, DateTimeOffset? restoredAt) : IRuledKey
{
    // An account passes through locked memory whenever it is written.
    private const int BookLimit = 128 * 1024;

    /// <summary>False to ask whether there is room, and take none.</summary>
    public bool IsCounting { get; init; } = true;

    public string Name => key.View.Name;

    public PolicyRules Rules => key.Rules!.Rules;

    public int Quorum => account.Devices.Quorum;

    public WaitingRequests Waiting => account.Waiting;

    // Each signature of a key in shares is counted by at least one of its n - f honest holders.
    private ulong Divisor { get; } =
        key.Storage.Allowance.Divisor * (ulong)(key.View.IsShared ? key.View.Holders.Count - key.Shared.Parameters.Faulty : 1);

    public Outcome<byte[]> SignerAt(DerivationPath path) =>
        key.ExtendedPublic(path).Then<byte[]>(child => child.PublicKey.Compressed.ToArray());

    public Outcome<RuleVerdict> Reserve(SigningReading reading, RuleSettlement settlement, RuleClaim claim)
    {
        var now = account.CountingTime(clock);
        DateTimeOffset? unknownUntil = null;
        var isShort = false;
        var verdict = settlement.Decide(claim with { Now = now }, use =>
            IsCharged(use) ? use.Amount <= use.Limit.Most : Fits(use) && IsCounted(use.Limit)
        );
        if (verdict is RuleVerdict.Lacking && unknownUntil is { } until)
            return new Refusal(
                RefusalCode.PolicyRules,
                $"the node was restored from a backup, so a total of '{Name}' counts as used up until {UtcTime.Format(until)}: wait, or set the rules anew"
            );
        if (verdict is RuleVerdict.Lacking && isShort && key.Storage.Allowance.Divisor != 1)
            return new Refusal(
                RefusalCode.PolicyRules,
                $"this copy of '{Name}' has too little of its part of a total: 'device copies' shows the parts, and 'device divide' makes new ones"
            );
        var due = (verdict as RuleVerdict.Admitted)?.Limits.RemoveAll(IsCharged) ?? [];
        if (due.IsEmpty || !IsCounting)
            return verdict;

        var drawn = due.Select(use =>
            KeyValuePair.Create(NameOf(use.Limit), Counted(account.Limits.Of(NameOf(use.Limit)), Weighed(use), use.Limit.Window, now))
        );
        if (!account.Limits.With(drawn, now).Is(out var book, out var full))
            return full;
        if (book.ToBytes().Length > BookLimit)
            return new Refusal(RefusalCode.PolicyRules, "your rules count more limits at a time than a node keeps for one user");
        var charged = due.Aggregate(account.Charged, (all, use) => all.With(NameOf(reading, use.Limit), now));
        (account.Limits, account.Charged, account.IsChanged) = (book, charged, true);
        return verdict;

        bool Fits(LimitUse use)
        {
            var hasRoom = HasRoom(use, now);
            isShort |= !hasRoom;
            return hasRoom;
        }

        // By the clock alone: what the store has counted last may lie in a future that a wrong clock showed.
        bool IsCounted(RuleLimit limit)
        {
            if (!account.IsOlderThanRestore(key) || !(clock < restoredAt + limit.Window))
                return true;
            unknownUntil = restoredAt + limit.Window;
            return false;
        }

        bool IsCharged(LimitUse use) => account.Charged.Since(NameOf(reading, use.Limit)) is not null;
    }

    public Outcome<Done> BeginWaiting(Hash256 request, Func<WaitingRequests, WaitingRequests> add)
    {
        (account.Waiting, account.IsChanged) = (add(account.Waiting), true);
        return default(Done);
    }

    private bool HasRoom(LimitUse use, DateTimeOffset now) =>
        Divisor > 0
        && key.Storage.Allowance.Since + use.Limit.Window < now
        && CountedAt(use.Limit, now).TryAdd(Weighed(use), out var sum)
        && sum <= use.Limit.Most;

    private UInt256 CountedAt(RuleLimit limit, DateTimeOffset now) =>
        account
            .Limits.Of(NameOf(limit))
            .Where(spent => spent.Leaves >= now)
            .Aggregate(UInt256.Zero, (all, spent) => all.TryAdd(spent.Amount, out var sum) ? sum : UInt256.MaxValue);

    private UInt256 Weighed(LimitUse use) => use.Amount.TryMultiply(Divisor, out var weighed) ? weighed : UInt256.MaxValue;

    private Hash256 NameOf(RuleLimit limit) => LimitBook.NameOf(key.View.Id, limit);

    // By what is signed, whichever instruction asks: a second signature spends nothing more. And by limit, or one device could have signed
    // under its small limit what several were allowed under a large one.
    private Hash256 NameOf(SigningReading reading, RuleLimit limit) =>
        Hash256.Of(
            "charged",
            new WireWriter().Hash(NameOf(limit)).List(reading.Parts, (to, part) => to.Text(Payments.NameOf(part))).Written
        );

    // What is signed in the same eighth of a window leaves together, so a count stays short however many payments there are.
    private static ImmutableArray<Spent> Counted(ImmutableArray<Spent> before, UInt256 amount, TimeSpan window, DateTimeOffset now)
    {
        var slice = Math.Max(1, (long)window.TotalSeconds / LiveTallies.Slices);
        var leaves = DateTimeOffset.FromUnixTimeSeconds(((now.ToUnixTimeSeconds() / slice) + 1) * slice) + window;
        var counting = before.RemoveAll(spent => spent.Leaves < now);
        return counting is [.., var last] && (last.Leaves >= leaves || counting.Length >= LimitBook.Kept)
            ? counting.SetItem(
                counting.Length - 1,
                new Spent(last.Amount.TryAdd(amount, out var sum) ? sum : UInt256.MaxValue, last.Leaves > leaves ? last.Leaves : leaves)
            )
            : counting.Add(new Spent(amount, leaves));
    }
}
