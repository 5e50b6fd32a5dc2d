using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Node;

/// <summary>
/// A user's key as <see cref="RuleGate"/> sees it. One node holds it, so the whole of each limit is counted here. The counts are in the
/// account, which a cycle stores before any answer leaves.
/// </summary>
internal sealed class RuledUserKey(Account account, UserKey key, DateTimeOffset clock) : IRuledKey
{
    // An account passes through locked memory whenever it is written.
    private const int BookLimit = 128 * 1024;

    public string Name => key.View.Name;

    public PolicyRules Rules => key.Rules!.Rules;

    public int Quorum => account.Devices.Quorum;

    public WaitingRequests Waiting => account.Waiting;

    public Outcome<ExtendedPublicKey> PublicKeyAt(DerivationPath path) => key.ExtendedPublic(path);

    public Outcome<RuleVerdict> Reserve(SigningReading reading, RuleSettlement settlement, RuleClaim claim)
    {
        // Never back: what is counted at a time that lies behind would leave too early once the clock is right again.
        var now = clock > account.Limits.Latest ? clock : account.Limits.Latest;
        var verdict = settlement.Decide(claim with { Now = now }, use => IsCharged(use) ? use.Amount <= use.Limit.Most : HasRoom(use, now));
        var due = (verdict as RuleVerdict.Admitted)?.Limits.RemoveAll(IsCharged) ?? [];
        if (due.IsEmpty)
            return verdict;

        var drawn = due.Select(use =>
            KeyValuePair.Create(NameOf(use.Limit), Counted(account.Limits.Of(NameOf(use.Limit)), use.Amount, use.Limit.Window, now))
        );
        if (!account.Limits.With(drawn, now).Is(out var book, out var full))
            return full;
        if (book.ToBytes().Length > BookLimit)
            return new Refusal(RefusalCode.PolicyRules, "your rules count more limits at a time than a node keeps for one user");
        var charged = due.Aggregate(account.Charged, (all, use) => all.With(NameOf(reading, use.Limit), now));
        (account.Limits, account.Charged, account.IsChanged) = (book, charged, true);
        return verdict;

        bool IsCharged(LimitUse use) => account.Charged.Since(NameOf(reading, use.Limit)) is not null;
    }

    public Outcome<Done> BeginWaiting(Hash256 request, Func<WaitingRequests, WaitingRequests> add)
    {
        (account.Waiting, account.IsChanged) = (add(account.Waiting), true);
        return default(Done);
    }

    private bool HasRoom(LimitUse use, DateTimeOffset now) =>
        LimitCount.From(account.Limits.Of(NameOf(use.Limit)), use.Limit.Window).At(now).TryAdd(use.Amount, out var sum)
        && sum <= use.Limit.Most;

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
        var slice = Math.Max(1, (long)window.TotalSeconds / LimitCount.Slices);
        var leaves = DateTimeOffset.FromUnixTimeSeconds(((now.ToUnixTimeSeconds() / slice) + 1) * slice) + window;
        var counting = before.RemoveAll(spent => spent.Leaves < now);
        return counting is [.., var last] && (last.Leaves >= leaves || counting.Length >= LimitCount.Kept)
            ? counting.SetItem(
                counting.Length - 1,
                new Spent(last.Amount.TryAdd(amount, out var sum) ? sum : UInt256.MaxValue, last.Leaves > leaves ? last.Leaves : leaves)
            )
            : counting.Add(new Spent(amount, leaves));
    }
}
