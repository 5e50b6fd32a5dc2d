namespace VaultGrid.Grains.Freezes;

/// <summary>
/// Decides on the removals that this site's holders tell and the silo lacks. Each may be lost from the database, or be a replay from before
/// its payee was added again. Until holders settle which, it is in doubt: signed payments to that payee wait, and none is stopped.
/// </summary>
internal sealed class RemovalIntake(FreezeCourier courier, FreezeView view, TimeProvider time)
{
    // Longer than a removal takes to go to the other sites and back.
    private static readonly TimeSpan EchoesFor = TimeSpan.FromSeconds(15);

    private readonly List<RemovalDoubt> _doubts = [];
    private readonly Dictionary<(Hash256 Key, FreezeMark Mark), long> _passedOn = [];

    // What was carried out never stands again, however often a holder tells it.
    private readonly HashSet<(Hash256 Key, FreezeMark Mark)> _carriedOut = [];

    /// <summary>Doubts are not stored: after a start, a recall finds them again.</summary>
    public IReadOnlyList<RemovalDoubt> Doubts => _doubts;

    public List<RemovalDoubt> DoubtsOf(Hash256 key) => _doubts.FindAll(doubt => doubt.Removal.Key == key);

    /// <summary>Replaces an earlier doubt of the same removal, which an older inquiry then can't refute.</summary>
    public void Doubt(KeyFreeze removal, ClusterId cluster)
    {
        if (_doubts.RemoveAll(earlier => earlier.Removal == removal) == 0)
            view.Outdate();
        _doubts.Add(new RemovalDoubt(removal, cluster));
    }

    /// <summary>Doubts the suspects before it returns. Then it stores those that stand, and forgets those that are over.</summary>
    public async Task DecideAsync(RemovalInquiry inquiry, Predicate<KeyFreeze> isStored, Func<KeyFreeze, Task> store)
    {
        var suspects = inquiry.Suspects(removal => isStored(removal) || _carriedOut.Contains((removal.Key, removal.Mark)));
        foreach (var removal in suspects)
            Doubt(removal, inquiry.Cluster);
        foreach (var refuted in inquiry.Before.Where(_doubts.Contains))
            ForgetRefutedAsync(refuted, inquiry).Ignore();
        await Task.WhenAll(
            suspects.Where(removal => inquiry.MayBeOffered(removal) && (!inquiry.IsHeard || MayPassOn(removal))).Select(OfferAsync)
        );

        async Task OfferAsync(KeyFreeze removal)
        {
            var (answers, faulty) = (await courier.OfferAsync(removal, inquiry.Holders.All), inquiry.Holders.Faulty);
            if (answers.CarriedOut.Count > faulty)
                ForgetCarriedOutAsync(removal, inquiry, answers.CarriedOut).Ignore();
            else if (answers.Stored > faulty || inquiry.TellersOf(removal) > faulty)
            {
                await store(removal);
                End(doubt => isStored(doubt.Removal));
            }
        }
    }

    // Holders also stop telling a removal once a policy has carried it out. A new policy that lists its payee takes another inquiry.
    private async Task ForgetRefutedAsync(RemovalDoubt refuted, RemovalInquiry inquiry)
    {
        var policy = await courier.CatchUpAsync(refuted.Removal, inquiry.Cluster, inquiry.Witnesses, inquiry.Holders.Faulty);
        if (policy is null || (policy.Number != inquiry.Policy.Number && !refuted.Removal.Mark.IsEndedBy(policy)))
            return;
        await courier.AwaitWalletsAsync();
        End(doubt => doubt == refuted);
    }

    private async Task ForgetCarriedOutAsync(KeyFreeze removal, RemovalInquiry inquiry, List<NodeId> carriedOut)
    {
        var policy = await courier.CatchUpAsync(removal, inquiry.Cluster, carriedOut, inquiry.Holders.Faulty);
        if (policy is null || policy.Number <= removal.Mark.Round)
            return;
        await courier.AwaitWalletsAsync();
        _carriedOut.Add((removal.Key, removal.Mark));
        End(doubt => (doubt.Removal.Key, doubt.Removal.Mark) == (removal.Key, removal.Mark));
    }

    private void End(Predicate<RemovalDoubt> isOver)
    {
        if (_doubts.RemoveAll(isOver) > 0)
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

/// <summary>A removal that may stand. Equal only to itself.</summary>
internal sealed class RemovalDoubt(KeyFreeze removal, ClusterId cluster)
{
    public KeyFreeze Removal => removal;

    public ClusterId Cluster => cluster;
}
