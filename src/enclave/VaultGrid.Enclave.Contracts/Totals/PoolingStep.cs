namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// What a holder makes of all holders' statements (Totals/SPEC.md, "Pooling"). Pure: an enclave takes the step, and a silo foresees it.
/// </summary>
public sealed class PoolingStep
{
    private readonly CountStatement[] _all;
    private readonly Dictionary<Hash256, JointCount> _planned;
    private readonly HashSet<Hash256> _granted = [];

    /// <param name="own">The holder's statement now.</param>
    /// <param name="others">A verified statement of each other holder.</param>
    /// <param name="tickets">The wishes, the most urgent first.</param>
    public PoolingStep(CountStatement own, IEnumerable<CountStatement> others, IReadOnlyList<Hash256> tickets)
    {
        ArgumentNullException.ThrowIfNull(own);
        _all = [own, .. others];
        var stated = own
            .Totals.Select(count => count.Name)
            .Where(name => Array.TrueForAll(_all, said => said.Find(name) is not null))
            .Select(name => new JointCount([.. _all.Select(said => said.Find(name)!)], own.Signers, own.Time).TakenOver())
            .ToList();
        _planned = stated.ToDictionary(joint => joint.Counts[0].Name, joint => joint.Pooled());

        // A payment that only some signers wish for is counted by the others already, and weighs less once it is pooled.
        var payments = tickets.Select(WishesFor).Where(wishes => wishes.Count > 0).GroupBy(wishes => wishes[0].Wish.Payment);
        foreach (var versions in payments.OrderBy(versions => versions.First().Count))
        {
            if (TryPlan(versions.First()))
                _granted.UnionWith(versions.Select(wishes => wishes[0].Wish.Ticket));
        }

        Changed = [.. stated.Select(Next).Where(count => count != own.Find(count.Name))];
    }

    /// <summary>The holder's counts that the step changes.</summary>
    public IReadOnlyList<TotalCount> Changed { get; }

    /// <summary>True for a wish that has room once all holders have taken their steps.</summary>
    public bool Grants(Hash256 ticket) => _granted.Contains(ticket);

    private static bool Fits(JointCount joint) => joint.Room(joint.Now) is not null;

    private List<(int Holder, PaymentWish Wish)> WishesFor(Hash256 ticket) =>
        [.. _all.SelectMany((said, holder) => said.Wishes.Where(wish => wish.Ticket == ticket).Take(1).Select(wish => (holder, wish)))];

    // Under all of its totals or none, so that a payment that is refused in the end takes nothing.
    private bool TryPlan(List<(int Holder, PaymentWish Wish)> wishes)
    {
        var next = new Dictionary<Hash256, JointCount>();
        foreach (var (holder, charge) in wishes.SelectMany(one => one.Wish.Charges, (one, charge) => (one.Holder, charge)))
        {
            var joint = next.GetValueOrDefault(charge.Total) ?? _planned.GetValueOrDefault(charge.Total);
            if (joint is null || !joint.Counts[holder].Admits(joint.Now))
                return false;
            next[charge.Total] = joint.With(holder, charge.AddTo(joint.Counts[holder].Tally)).Pooled([charge.Tab]);
        }

        if (!next.Values.All(Fits))
            return false;
        foreach (var (name, joint) in next)
            _planned[name] = joint;
        return true;
    }

    private TotalCount Next(JointCount joint)
    {
        // A note can't be taken back, so none is made that could never be confirmed.
        var plan = _planned[joint.Counts[0].Name];
        if (Fits(plan))
        {
            var planned = plan.Counts[0].Tally;
            joint = joint.With(
                0,
                joint.Counts[0].Tally.WithEach(planned.Names, (name, tab) => tab with { Noted = planned.Of(name).Noted })
            );
        }

        // The bound rests on this check: what every holder has admitted alone must fit beside what all have noted.
        var confirmed = joint.Confirmed();
        return (Fits(confirmed) ? confirmed : joint).Counts[0];
    }
}
