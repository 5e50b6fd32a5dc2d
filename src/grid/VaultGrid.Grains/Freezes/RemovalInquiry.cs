namespace VaultGrid.Grains.Freezes;

/// <summary>One round of asking this site's holders for a key's removals.</summary>
/// <param name="Cluster">A cluster of the key.</param>
/// <param name="Holders">The key's holders.</param>
/// <param name="Policy">The policy that the silo knows. It may be behind theirs.</param>
/// <param name="Told">The freezes of each holder that has answered.</param>
/// <param name="Before">The doubts from before they were asked. Their answers say nothing on later ones.</param>
/// <param name="IsHeard">True where another site's call has caused the round.</param>
internal sealed record RemovalInquiry(
    ClusterId Cluster,
    FreezeHolders Holders,
    KeyPolicy Policy,
    IReadOnlyList<FreezeSet> Told,
    IReadOnlyList<RemovalDoubt> Before,
    bool IsHeard
)
{
    // So many of this site's holders tell a removal that stands, whatever the faulty ones say. More than f are never needed.
    private int TellersNeeded => Math.Clamp(Holders.Local.Length - Holders.Faulty, 1, Holders.Faulty + 1);

    private bool NeedsOtherSites => TellersNeeded <= Holders.Faulty;

    /// <summary>The removals that may stand. Each holder has its own share of unverified ones, so a liar crowds out no other's.</summary>
    public (List<KeyFreeze> Verified, List<KeyFreeze> Unverified) Suspects(Predicate<KeyFreeze> isStored)
    {
        var sources = Told.Select(freezes => freezes.All.AsEnumerable())
            .Append(Before.Select(doubt => doubt.Removal))
            .Select(told => told.Where(removal => removal.Mark.Payee is not null && !isStored(removal) && MayStand(removal)).ToList())
            .ToList();
        var verified = sources
            .SelectMany(told => told)
            .Distinct()
            .Where(removal => FreezeCheck.Under(Policy, removal).Refusal is null)
            .DistinctBy(removal => removal.Mark)
            .ToList();

        // Holders accept any copy of a removal that they have, also a forged one.
        var marks = verified.Select(removal => removal.Mark).ToHashSet();
        var unverified = sources.SelectMany(told =>
            told.Where(removal => !marks.Contains(removal.Mark))
                .Where((removal, place) => place < FreezeCourier.MaxUnverified || TellersOf(removal) > Holders.Faulty)
        );
        return (verified, [.. unverified.Distinct()]);
    }

    /// <summary>Holders store what they are offered, so that takes an honest teller, unless the site has too few holders for one.</summary>
    public bool MayBeOffered(KeyFreeze removal) => NeedsOtherSites || TellersOf(removal) > Holders.Faulty;

    public int TellersOf(KeyFreeze removal) => Told.Count(freezes => freezes.All.Any(told => told.Mark == removal.Mark));

    // A silent holder may have it. A site with few holders can't refute a doubt by itself.
    private bool MayStand(KeyFreeze removal) =>
        !removal.Mark.IsEndedBy(Policy)
        && (
            TellersOf(removal) + (Holders.Local.Length - Told.Count) >= TellersNeeded
            || (NeedsOtherSites && Before.Any(doubt => doubt.Removal == removal))
        );
}
