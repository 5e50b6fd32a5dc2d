namespace VaultGrid.Simulation;

/// <summary>An amount that somebody has asked to sign under a total.</summary>
internal sealed class Claim(decimal amount, decimal maxFee, TimeSpan asked)
{
    public decimal Amount => amount;

    public decimal MaxCost => amount + maxFee;

    public TimeSpan Asked => asked;

    public TimeSpan? Ended { get; set; }

    public bool IsSigned { get; set; }

    /// <summary>True where a mishap may have cut a signing session short.</summary>
    public bool MetTrouble { get; set; }
}

/// <summary>The judge's own model of a permit's total. It knows the least and the most that holders can have counted.</summary>
internal sealed class DailyTotal(Estate estate, decimal limit)
{
    /// <summary>A day, and the hours by which the manual lets counts outlast it.</summary>
    public static readonly TimeSpan LongestCount = TimeSpan.FromHours(26);

    private readonly List<Claim> _claims = [];

    /// <summary>What surely fits while all holders are up.</summary>
    public decimal Left => limit - Counted(World.Now).Sum(claim => claim.MaxCost);

    /// <summary>True while nothing has happened by which holders may count otherwise than the model.</summary>
    public bool IsExact => !Troubles.AnySince(TimeSpan.Zero, Part.Grid) && _claims.TrueForAll(claim => claim.IsSigned);

    private World World => estate.World;

    private Troubles Troubles => estate.Troubles;

    // Without hearing from the others, a holder may sign one of so many parts.
    private int Parts => estate.Setup.Holders - (estate.Setup.IsShared ? 1 : 0);

    public Claim Ask(decimal amount, decimal maxFee)
    {
        _claims.Add(new Claim(amount, maxFee, World.Now));
        return _claims[^1];
    }

    public void OnSigned(Claim claim)
    {
        claim.IsSigned = true;
        var signed = _claims.Where(one => one.IsSigned && World.Now - one.Asked < TimeSpan.FromDays(1)).Sum(one => one.Amount);
        var newStarts = estate.Judge.Restores + estate.HolderChanges.Count(IsWithinCount);

        // Two holders have counted each payment, and both must be gone before it is forgotten.
        newStarts += estate.Setup.IsShared ? estate.Replacements.Count(IsWithinCount) / 2 : 0;
        if (signed > limit * (1 + newStarts))
            World.Break(Promise.TotalHolds, $"{signed} were signed in a day, under a total of {limit}");
        else if (signed > limit)
            World.Allow(Allowance.TotalBeginsAnew);
    }

    public void OnEnded(Claim claim)
    {
        claim.Ended = World.Now;
        claim.MetTrouble = Troubles.AnySince(claim.Asked, Part.Grid);
    }

    public bool MayBeShort(TimeSpan since) => Room(since).Any(room => room.Left < 0);

    /// <summary>Judges the word that this total had no room for an open claim, at some moment since a time.</summary>
    public void JudgeShortage(string what, TimeSpan since)
    {
        foreach (var (_, allowance) in Room(since).Where(room => room.Left < 0))
        {
            if (allowance is null)
                World.Reach(Mark.FullTotal);
            else
                World.Allow(allowance);
            return;
        }

        var promise =
            Troubles.AnySince(since, Part.Grid) ? Promise.PartOfTotalIsPaid
            : Recent(since).Except(Counted(since)).Sum(claim => claim.MaxCost) * Parts > Room(since).Min(room => room.Left)
                ? Promise.RefusedCostsNothing
            : Promise.TotalIsPaid;
        World.Break(promise, $"{what}, although it would leave {Left} of {limit}");
    }

    private bool IsWithinCount(TimeSpan time) => World.Now - time < LongestCount;

    private IEnumerable<Claim> Recent(TimeSpan since) => _claims.Where(claim => !(claim.Ended < since - LongestCount));

    private IEnumerable<Claim> Counted(TimeSpan since) => Recent(since).Where(claim => claim.IsSigned || !(claim.Ended < since));

    // What is left after all claims: by the promise, and then after each further allowance.
    private IEnumerable<(decimal Left, Allowance? By)> Room(TimeSpan since)
    {
        var left = limit - Counted(since).Sum(claim => claim.MaxCost);
        yield return (left, null);

        left -= limit / 8 * Troubles.Crashes.Count(time => time >= since - LongestCount);
        yield return (left, Allowance.EighthOfTotal);

        var open = _claims.Where(claim => claim.Ended is null && Troubles.AnySince(claim.Asked, Part.Grid));
        left -= (Parts - 1) * open.Sum(claim => claim.MaxCost);
        yield return (left, Allowance.PartOfTotal);

        left -= Parts * Recent(since).Where(claim => claim.MetTrouble).Sum(claim => claim.MaxCost);
        yield return (left, Allowance.CountedAgain);

        if (estate.HolderChanges is [.., var change] && !Troubles[Part.Grid].HasPausedSince(change))
            yield return (-limit, Allowance.NewHolderWaits);

        if (Troubles.CountsLost.WasTrueSince(since - LongestCount))
            yield return (-limit, Allowance.CountsLost);
    }
}
