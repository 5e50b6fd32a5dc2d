using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Node;

/// <summary>
/// Asks a user's rules before a key signs, and counts what leaves under their limits. Devices stand where policies have administrators.
/// </summary>
internal static class UserRules
{
    // An account passes through locked memory whenever it is written.
    private const int BookLimit = 128 * 1024;

    public static Refusal? Admit(AdmittedOrder order, UserKey key, SigningReading reading, DateTimeOffset clock)
    {
        var (account, rules) = (order.Account, key.Rules!.Rules);
        var refused = new Refusal(RefusalCode.PolicyRules, $"the rules of '{key.View.Name}' do not permit this now");
        var self =
            rules.NamesSelf && reading.Parts is [{ Tweak: null } part]
                ? EthereumAddress.Of(key.ExtendedPublic(part.Path).Value.PublicKey).ToString()
                : null;
        if (rules.Judge(reading, self, account.Devices.Quorum) is not Judgement.Permitted permitted)
            return refused;

        // Never back: what is counted at a time that lies behind would leave too early once the clock is right again.
        var now = clock > account.Limits.Latest ? clock : account.Limits.Latest;
        var isCharged = account.Charged.Since(order.Hash) is not null;
        var claim = new RuleClaim
        {
            Approvers =
            [
                .. order.Approvers.Select(member => new PolicyAdmin(CertificateIdentity.Admin(member.Number).Uri, member.Card.Identity.Id)),
            ],
            Now = now,
            Since = permit => account.Waiting.Since(WaitOf(permit)),
        };
        switch (
            permitted.Settlement.Decide(claim, use =>
                isCharged || (CountOf(use.Limit).At(now).TryAdd(use.Amount, out var sum) && sum <= use.Limit.Most)
            )
        )
        {
            case RuleVerdict.Admitted admitted when isCharged || admitted.Limits.IsEmpty:
                return null;
            case RuleVerdict.Admitted admitted:
                var drawn = admitted.Limits.Select(use =>
                    KeyValuePair.Create(NameOf(use.Limit), Counted(account.Limits.Of(NameOf(use.Limit)), use.Amount, use.Limit.Window, now))
                );
                if (!account.Limits.With(drawn, now).Is(out var book, out var full))
                    return full;
                if (book.ToBytes().Length > BookLimit)
                    return new Refusal(RefusalCode.PolicyRules, "your rules count more limits at a time than a node keeps for one user");
                (account.Limits, account.Charged, account.IsChanged) = (book, account.Charged.With(order.Hash, now), true);
                return null;
            case RuleVerdict.Waiting waiting:
                (account.Waiting, account.IsChanged) = (
                    waiting.Begun.Aggregate(account.Waiting, (all, permit) => all.With(WaitOf(permit), now)),
                    true
                );
                return new Refusal(
                    RefusalCode.PolicyWaiting,
                    $"this is approved and waits until {UtcTime.Format(waiting.Until)}; a change of the rules ends it"
                );
            default:
                return refused;
        }

        Hash256 WaitOf(PolicyRule permit) => Hash256.Of("waiting", new WireWriter().Hash(order.Hash).Text(permit.ToString()).Written);

        Hash256 NameOf(RuleLimit limit) => Hash256.Of("limit", new WireWriter().Hash(key.View.Id).Text(limit.Name).Written);

        LimitCount CountOf(RuleLimit limit) => LimitCount.From(account.Limits.Of(NameOf(limit)), limit.Window);
    }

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
