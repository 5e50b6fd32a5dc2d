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

    // A liar's inventions for many keys must not use up the calls that other sites take at a time.
    private readonly GrainLock _offeringUnverified = new();

    /// <summary>Doubts are not stored: after a start, a recall finds them again.</summary>
    public IReadOnlyList<RemovalDoubt> Doubts => _doubts;

    public List<RemovalDoubt> DoubtsOf(Hash256 key) => _doubts.FindAll(doubt => doubt.Removal.Key == key);

    /// <summary>Replaces an earlier doubt of the same removal, which an older inquiry then can't end.</summary>
    public RemovalDoubt Doubt(KeyFreeze removal, ClusterId cluster)
    {
        if (_doubts.RemoveAll(earlier => earlier.Removal == removal) == 0)
            view.Outdate();
        _doubts.Add(new RemovalDoubt(removal, cluster));
        return _doubts[^1];
    }

    /// <summary>Doubts the suspects before it returns. Then it stores those that stand, and forgets those that holders deny.</summary>
    public async Task DecideAsync(RemovalInquiry inquiry, Predicate<KeyFreeze> isStored, Func<KeyFreeze, Task> store)
    {
        var (verified, unverified) = inquiry.Suspects(isStored);
        var (sound, unsound) = (ToOffer(verified), ToOffer(unverified));
        foreach (var refuted in inquiry.Before.Where(_doubts.Contains))
            ForgetAsync(refuted).Ignore();
        await Task.WhenAll([
            .. sound.Select(OfferAsync),
            unsound is [] ? Task.CompletedTask : _offeringUnverified.TakeAsync(() => Task.WhenAll(unsound.Select(OfferAsync))),
        ]);

        List<RemovalDoubt> ToOffer(List<KeyFreeze> suspects) =>
            suspects
                .ConvertAll(removal => Doubt(removal, inquiry.Cluster))
                .FindAll(doubt => inquiry.MayBeOffered(doubt.Removal) && (!inquiry.IsHeard || MayPassOn(doubt.Removal)));

        async Task<Done> OfferAsync(RemovalDoubt doubt)
        {
            var (answers, faulty) = (await courier.OfferAsync(doubt.Removal, inquiry.Holders.All), inquiry.Holders.Faulty);
            var isProven = inquiry.TellersOf(doubt.Removal) > faulty && verified.Contains(doubt.Removal);
            if (answers.CarriedOut <= faulty && (answers.Stored > faulty || isProven))
            {
                await store(doubt.Removal);
                _doubts.RemoveAll(other => other.Removal.Key == doubt.Removal.Key && isStored(other.Removal));
                view.Outdate();
            }
            else if (answers.Denied > faulty)
                ForgetAsync(doubt).Ignore();
            return default;
        }
    }

    // A policy that this silo lacks may have carried the removal out. Wallets have read that one a second after the silo has it.
    private async Task ForgetAsync(RemovalDoubt doubt)
    {
        if (!await courier.CatchUpAsync(doubt.Removal.Key))
            return;
        await Task.Delay(FreezeView.FreshFor, time, CancellationToken.None);
        if (_doubts.Remove(doubt))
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
