using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>What one payment costs of each total at one moment, and on which tab.</summary>
/// <param name="payment">The payment, with what its earlier versions were charged.</param>
/// <param name="signersTab">The tab of its signers.</param>
/// <param name="countOf">Gives a total's count.</param>
/// <param name="now">Now.</param>
internal sealed class PaymentBill(Payments.Payment payment, Hash256 signersTab, Func<RuleLimit, TotalCount> countOf, DateTimeOffset now)
{
    // A payment of this fraction of the limit has a tab of its own, so a tally has about so many at most.
    private const int MaxLargePayments = 256;

    private readonly Dictionary<RuleLimit, TotalCount> _counts = [];

    /// <summary>True where this enclave can admit it by what it knows.</summary>
    public bool FitsAlone(LimitUse use)
    {
        var (count, cost) = After(use);

        // What is counted already lets nothing more out, whatever it weighs by now.
        return count.Admits(now) && count.Tally.Room(count.Most, cost.IsZero ? 1 : count.Parts, now) is not null;
    }

    /// <summary>True where it could, if all holders counted everything.</summary>
    public bool FitsPooled(LimitUse use)
    {
        var (count, _) = After(use);
        return now > count.BlindUntil && count.Tally.SumAt(now) <= count.Most;
    }

    /// <summary>The count with the payment, and the most by which it has grown.</summary>
    public (TotalCount Count, UInt256 Cost) After(LimitUse use)
    {
        var (count, charge) = (CountOf(use), ChargeOf(use, admitted: now));
        return (count with { Tally = charge.AddTo(count.Tally) }, charge.Amount.At(now));
    }

    public TabCharge ChargeOf(LimitUse use, DateTimeOffset admitted)
    {
        var count = CountOf(use);
        var cost = payment.Cost(NameOf(count.Name, payment.Name), use.Amount);
        var isKnown = cost < use.Amount;

        // Its tab may have it from before a restart, or from another holder. That word may be false, so its period begins anew.
        if (isKnown || use.Amount > use.Limit.Most.Divide(MaxLargePayments, out _))
            return new TabCharge(count.Name, payment.Name, Fading.Of(cost, admitted + count.Period), IsWhole: !isKnown);

        // With other signers it costs again: the first ones' tab may be confirmed for other payments, of which this enclave knows nothing.
        cost = payment.Cost(NameOf(count.Name, signersTab), use.Amount);
        return new TabCharge(count.Name, signersTab, Fading.Of(cost, LimitTimes.LeavesTogether(admitted, count.Period)), IsWhole: false);
    }

    /// <summary>The payment, which remembers from now on that it was charged.</summary>
    public Payments.Payment Paid(IEnumerable<LimitUse> uses)
    {
        foreach (var use in uses)
        {
            var charge = ChargeOf(use, admitted: now);
            payment.Charge(NameOf(charge.Total, charge.Tab), use.Amount);
        }

        return payment;
    }

    private static Hash256 NameOf(Hash256 total, Hash256 tab) => Hash256.Of("charge", new WireWriter().Hash(total).Hash(tab).Written);

    private TotalCount CountOf(LimitUse use) =>
        _counts.TryGetValue(use.Limit, out var count) ? count : _counts[use.Limit] = countOf(use.Limit);
}
