using System.Numerics;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Totals;

/// <summary>Puts a total into words and numbers for people.</summary>
internal static class TotalText
{
    private const int MaxFrees = 8;

    public static TotalReport Report(TotalView view) =>
        new()
        {
            Permit = RuleLimits.PermitOf(view.Rules, view.Limit).ToString(),
            OnFees = view.Limit.IsOnFees,
            Unit = view.Limit.Symbol,
            Period = RuleSpan.Name(view.Limit.Window),
            Total = Number(view, view.Limit.Most),
            Spent = Number(view, view.SpentAt(view.Now)),
            Available = Number(view, view.AvailableAt(view.Now)),
            Percent = view.Left.IsZero ? 100 : (int)(Wide(view.SpentAt(view.Now)) * 100 / Wide(view.Limit.Most)),
            Frees = [.. Frees(view).Take(MaxFrees)],
            Note = WhyStricter(view),
        };

    /// <summary>The refusal, with the total that is short for longest; the same where none is short.</summary>
    public static Refusal Explain(Refusal refusal, IEnumerable<(TotalView View, UInt256 Amount)> needs)
    {
        var lacking = needs.Where(need => need.Amount > need.View.AvailableAt(need.View.Now)).ToList();
        if (lacking.Count == 0)
            return refusal;
        var (view, amount) = lacking.MaxBy(need => need.View.FreeAt(need.Amount) ?? DateTimeOffset.MaxValue);
        var freeAt = view.FreeAt(amount);
        var fitsLimit = amount <= view.Limit.Most;
        var total = new TotalShortage(
            Unit: view.Limit.Symbol,
            Needed: Number(view, amount),
            Available: Number(view, view.AvailableAt(view.Now)),
            Limit: Number(view, view.Limit.Most),
            Period: RuleSpan.Name(view.Limit.Window),
            OnFees: view.Limit.IsOnFees,
            NeedsAllHolders: freeAt is null && fitsLimit && view.Silent.Count > 0,
            Note: fitsLimit ? WhyStricter(view) : null
        );
        return LimitAdvice.Add(refusal, total, freeAt);
    }

    private static string? WhyStricter(TotalView view)
    {
        if (view.Silent.Count > 0)
            return $"the total is stricter while node {string.Join(", ", view.Silent)} is down, behind or of an older release";
        if (view.Blind.ToList() is [_, ..] blind)
        {
            var (nodes, until) = (string.Join(", ", blind.Select(one => one.Node)), UtcTime.Format(blind.Max(one => one.Until)));
            return $"node {nodes} is new or was restored, so the total may be stricter until {until}";
        }

        if (view.IsDealt)
            return "each node of a dealt key allows a fixed part of the total";
        return view.AvailableAt(view.Now) < view.Left
            ? "the total is stricter for amounts that too few holders can vouch for, as after a crash, a failed signature or an upgrade"
            : null;
    }

    private static IEnumerable<FreedAmount> Frees(TotalView view)
    {
        var before = view.SpentAt(view.Now);
        foreach (var time in view.Changes)
        {
            var after = view.SpentAt(time);
            if (before.TrySubtract(after, out var freed) && !freed.IsZero)
                yield return new FreedAmount(time, Number(view, freed));
            before = after;
        }
    }

    private static BigInteger Wide(UInt256 amount) => new(amount.ToMinimalBigEndian(), isUnsigned: true, isBigEndian: true);

    private static string Number(TotalView view, UInt256 amount) =>
        WrittenAmount.Format(amount, view.Rules.DecimalsOf(view.Limit.Symbol)!.Value);
}
