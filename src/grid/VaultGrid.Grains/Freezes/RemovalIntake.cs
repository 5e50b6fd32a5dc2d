namespace VaultGrid.Grains.Freezes;

/// <summary>
/// Decides on the removals that this site's holders tell and the silo lacks. Each may be lost from the database, or be a replay from before
/// its payee was added again. Until holders settle which, it is in doubt: signed payments to that payee wait, and none is stopped.
/// </summary>
internal sealed class RemovalIntake(FreezeCourier courier, FreezeView view, TimeProvider time)
{
    // Longer than a removal takes to go to the other sites and back.
    private static readonly TimeSpan EchoesFor = TimeSpan.FromSeconds(15);

    private readonly List<(KeyFreeze Removal, ClusterId Cluster)> _doubted = [];
    private readonly Dictionary<(Hash256 Key, FreezeMark Mark), long> _passedOn = [];

    /// <summary>Doubts are not stored: after a start, a recall finds them again.</summary>
    public IReadOnlyList<(KeyFreeze Removal, ClusterId Cluster)> Doubted => _doubted;

    public List<KeyFreeze> DoubtedOf(Hash256 key) => [.. _doubted.Select(doubt => doubt.Removal).Where(removal => removal.Key == key)];

    /// <summary>Stores the removals that stand, forgets those that don't, and leaves the others in doubt.</summary>
    /// <param name="inquiry">What this site's holders have answered.</param>
    /// <param name="unknown">The told or doubted removals that the silo has not stored.</param>
    /// <param name="store">Stores one.</param>
    public async Task DecideAsync(RemovalInquiry inquiry, IReadOnlyList<KeyFreeze> unknown, Func<KeyFreeze, Task> store)
    {
        var areVerified = unknown.Where(inquiry.MayStand).ToLookup(inquiry.IsVerified);
        List<KeyFreeze> suspected = [.. areVerified[true], .. areVerified[false].Take(FreezeCourier.MaxUnverified)];
        foreach (var settled in inquiry.DoubtedBefore.Except(suspected))
            Settle(settled);
        foreach (var doubted in suspected.Where(removal => !_doubted.Exists(doubt => doubt.Removal == removal)))
        {
            _doubted.Add((doubted, inquiry.Cluster));
            view.Outdate();
        }

        await Task.WhenAll(
            suspected.Where(inquiry.MayBeOffered).Where(removal => !inquiry.IsHeard || MayPassOn(removal)).Select(OfferAsync)
        );

        async Task OfferAsync(KeyFreeze removal)
        {
            var (answers, faulty) = (await courier.OfferAsync(removal, inquiry.Holders.All), inquiry.Holders.Faulty);
            var stands = answers.CarriedOut <= faulty && (answers.Stored > faulty || inquiry.IsProven(removal));
            if (stands)
                await store(removal);
            if (stands || answers.Denied > faulty)
                Settle(removal);
        }
    }

    private void Settle(KeyFreeze removal)
    {
        if (_doubted.RemoveAll(doubt => doubt.Removal == removal) > 0)
            view.Outdate();
    }

    // Other sites hear an offer, and make their own in turn.
    private bool MayPassOn(KeyFreeze removal)
    {
        foreach (var (old, _) in _passedOn.Where(one => time.GetElapsedTime(one.Value) >= EchoesFor).ToList())
            _passedOn.Remove(old);
        return _passedOn.TryAdd((removal.Key, removal.Mark), time.GetTimestamp());
    }
}

/// <summary>One round of asking this site's holders for a key's removals.</summary>
/// <param name="Cluster">A cluster of the key.</param>
/// <param name="Holders">The key's holders.</param>
/// <param name="Policy">The policy that the silo knows. It may be behind theirs.</param>
/// <param name="Told">The freezes of each holder that has answered.</param>
/// <param name="DoubtedBefore">What was in doubt when they were asked. Their answers say nothing on later doubts.</param>
/// <param name="IsHeard">True where another site's call has caused the round.</param>
internal sealed record RemovalInquiry(
    ClusterId Cluster,
    FreezeHolders Holders,
    KeyPolicy Policy,
    IReadOnlyList<FreezeSet> Told,
    IReadOnlyList<KeyFreeze> DoubtedBefore,
    bool IsHeard
)
{
    // So many of this site's holders have a removal that stands, whatever the faulty ones say. More than f are never needed.
    private int TellersNeeded => Math.Clamp(Holders.Local.Length - Holders.Faulty, 1, Holders.Faulty + 1);

    public bool IsVerified(KeyFreeze removal) => FreezeCheck.Under(Policy, removal).Refusal is null;

    /// <summary>A silent holder may have it.</summary>
    public bool MayStand(KeyFreeze removal) =>
        !removal.Mark.IsEndedBy(Policy) && TellersOf(removal) + (Holders.Local.Length - Told.Count) >= TellersNeeded;

    /// <summary>Holders store what they are offered, so that takes an honest teller, unless the site has too few holders for one.</summary>
    public bool MayBeOffered(KeyFreeze removal) => TellersOf(removal) > Holders.Faulty || TellersNeeded <= Holders.Faulty;

    public bool IsProven(KeyFreeze removal) => TellersOf(removal) > Holders.Faulty && IsVerified(removal);

    private int TellersOf(KeyFreeze removal) => Told.Count(freezes => freezes.All.Any(told => told.Mark == removal.Mark));
}
