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
        var signed = NameOf(reading);
        var isCharged = account.Charged.Since(signed) is not null;
        var verdict = settlement.Decide(claim with { Now = now }, use => isCharged || HasRoom(use, now));
        if (isCharged || verdict is not RuleVerdict.Admitted { Limits.IsEmpty: false } admitted)
            return verdict;

        var drawn = admitted.Limits.Select(use =>
            KeyValuePair.Create(NameOf(use.Limit), Counted(account.Limits.Of(NameOf(use.Limit)), use.Amount, use.Limit.Window, now))
        );
        if (!account.Limits.With(drawn, now).Is(out var book, out var full))
            return full;
        if (book.ToBytes().Length > BookLimit)
            return new Refusal(RefusalCode.PolicyRules, "your rules count more limits at a time than a node keeps for one user");
        (account.Limits, account.Charged, account.IsChanged) = (book, account.Charged.With(signed, now), true);
        return verdict;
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

    // By what is signed, whichever instruction asks: its signature is out, and a second one spends nothing more.
    private Hash256 NameOf(SigningReading reading) =>
        Hash256.Of("charged", new WireWriter().Hash(key.View.Id).List(reading.Parts, (to, part) => to.Text(Payments.NameOf(part))).Written);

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
