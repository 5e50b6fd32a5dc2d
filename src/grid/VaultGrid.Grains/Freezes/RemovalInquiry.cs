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
    /// <summary>The holders among which more than f can refute a removal.</summary>
    public ImmutableArray<NodeId> Witnesses => NeedsOtherSites ? Holders.All : Holders.Local;

    // So many of this site's holders tell a removal that stands, whatever the faulty ones say. More than f are never needed.
    private int TellersNeeded => Math.Clamp(Holders.Local.Length - Holders.Faulty, 1, Holders.Faulty + 1);

    private bool NeedsOtherSites => TellersNeeded <= Holders.Faulty;

    /// <summary>
    /// The removals that may stand, one copy of each: holders accept any copy of what they have, also a forged one. One that doesn't verify
    /// takes more than f tellers, so a liar can invent none.
    /// </summary>
    public List<KeyFreeze> Suspects(Predicate<KeyFreeze> isSettled)
    {
        var areVerified = Told.SelectMany(freezes => freezes.All)
            .Concat(Before.Select(doubt => doubt.Removal))
            .Where(removal => removal.Mark.Payee is not null && !isSettled(removal) && MayStand(removal))
            .CountBy(removal => removal)
            .OrderByDescending(copy => copy.Value)
            .ToLookup(copy => IsVerified(copy.Key), copy => copy.Key);
        return
        [
            .. areVerified[true]
                .Concat(areVerified[false].Where(removal => TellersOf(removal) > Holders.Faulty))
                .DistinctBy(removal => removal.Mark),
        ];
    }

    /// <summary>Holders store what they are offered, so that takes an honest teller, unless the site has too few holders for one.</summary>
    public bool MayBeOffered(KeyFreeze removal) => NeedsOtherSites || TellersOf(removal) > Holders.Faulty;

    public int TellersOf(KeyFreeze removal) => Told.Count(freezes => freezes.All.Any(told => told.Mark == removal.Mark));

    // The approvals name the removal's policy, which this silo may not have yet.
    private bool IsVerified(KeyFreeze removal) =>
        FreezeCheck.Under(Policy with { Number = Math.Max(Policy.Number, removal.Mark.Round) }, removal).Refusal is null;

    // A silent holder may have it. A site with few holders can't refute a doubt by itself.
    private bool MayStand(KeyFreeze removal) =>
        !removal.Mark.IsEndedBy(Policy)
        && (
            TellersOf(removal) + (Holders.Local.Length - Told.Count) >= TellersNeeded
            || (NeedsOtherSites && Before.Any(doubt => doubt.Removal == removal))
        );
}
