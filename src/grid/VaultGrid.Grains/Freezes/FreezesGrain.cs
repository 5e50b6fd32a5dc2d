using Orleans.Concurrency;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Freezes;

/// <inheritdoc cref="IFreezesGrain"/>
/// <remarks>No caller's cancellation ends its work: a freeze must not be lost to impatience.</remarks>
[Reentrant]
internal sealed class FreezesGrain(
    [Kept("freezes")] Kept<FreezesState> kept,
    FreezeCourier courier,
    FreezeView view,
    StoredKeys keys,
    PolicyView policies,
    AuthoritiesView authorities,
    TimeProvider time
) : Grain, IFreezesGrain
{
    // Well below what an enclave takes at a time, so that other keys' signatures find room.
    private const int KeysAtOnce = 32;

    // A liar can invent any number, and each costs a call of every holder.
    private const int MaxUnproven = 8;

    private static readonly TimeSpan MaxClockError = TimeSpan.FromDays(1);

    // Longer than a removal takes to go to the other sites and back.
    private static readonly TimeSpan EchoesFor = TimeSpan.FromSeconds(15);

    private readonly DateTimeOffset _started = time.GetUtcNow();
    private readonly Dictionary<(Hash256 Key, FreezeMark Mark), long> _passedOn = [];

    public Task<FreezeReports> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new FreezeReports(kept.State.All) { GrainStarted = _started });

    public async Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken)
    {
        var given = freeze.Read();
        if (((await AdmittingAsync(given))?.Policy ?? await PolicyAsync(given.Key, cluster)) is not { } policy)
            return new Refusal(RefusalCode.KeyUnknown, $"cluster {cluster} has no key {given.Key}, or no node tells its policy now");
        if (!FreezeCheck.Under(policy, given).Is(out var signer, out var refusal))
            return refusal;
        if (await CheckCertificateAsync(signer) is { } untrusted)
            return untrusted;
        if (CheckRound(given, policy) is { } ahead)
            return ahead;

        // Stored first: from here on this grid asks no holder to sign, whichever of them are away.
        await ChangeAsync(state => state.WithoutLifted(given.Key, policy).With(given, cluster, policy, time.GetUtcNow()));
        return new FreezeReports([.. await SpreadAsync(given.Key, cluster, heard: [], isNew: true)]);
    }

    public async Task HearAsync(GivenFreeze freeze, CancellationToken cancellationToken)
    {
        var heard = freeze.Read();
        if (kept.State.Covers(heard) || await AdmittingAsync(heard) is not (var cluster, var policy))
            return;

        // A removal could be a replay, which only holders can tell. It is brought to them seldom, since other sites hear that in turn.
        if (heard.Mark.Payee is not null)
            _ = await AskHoldersAsync(cluster, heard.Key, MayPassOn);
        else if (await CheckCertificateAsync(FreezeCheck.Under(policy, heard).Value) is null && CheckRound(heard, policy) is null)
            await ChangeAsync(state => state.WithoutLifted(heard.Key, policy).With(heard, cluster, policy, time.GetUtcNow()));
    }

    public async Task<Answer<FreezeReports>> RecallAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        var (holders, undecided) = await AskHoldersAsync(cluster, key, mayBring: _ => true);
        return undecided is not null && Array.TrueForAll(await Task.WhenAll(undecided.Select(IsCarriedOutAsync)), isOver => isOver)
            ? new FreezeReports([.. kept.State.Of(key)])
            : new Refusal(RefusalCode.GridUnavailable, "too few holders tell now whether the key is frozen, or a payee removed");

        async Task<bool> IsCarriedOutAsync(KeyFreeze removal) => await courier.CountCarriedOutAsync(removal, holders.All) > holders.Faulty;
    }

    public async Task<Answer<FreezeReports>> SpreadAsync(Hash256? key, CancellationToken cancellationToken)
    {
        var told = await courier.CollectAsync();
        var heard = told.ToLookup(one => one.Freeze.Key, one => one.Freeze);
        var frozen = kept
            .State.All.Select(report => (report.Key, report.Cluster))
            .Concat(told.Select(one => (one.Freeze.Key, one.Cluster)))
            .Where(one => key is null || one.Key == key)
            .DistinctBy(one => one.Key);

        var reports = new List<FreezeReport>();
        foreach (var some in frozen.Chunk(KeysAtOnce))
            reports.AddRange(
                (await Task.WhenAll(some.Select(one => SpreadAsync(one.Key, one.Cluster, heard[one.Key])))).SelectMany(ofKey => ofKey)
            );
        return new FreezeReports([.. reports]);
    }

    private bool MayPassOn(KeyFreeze told)
    {
        if (_passedOn.TryGetValue((told.Key, told.Mark), out var last) && time.GetElapsedTime(last) < EchoesFor)
            return false;
        _passedOn[(told.Key, told.Mark)] = time.GetTimestamp();
        return true;
    }

    // Takes in what this site's holders have. Answers the removals that other sites have not confirmed; null where too little was told.
    private async Task<(FreezeHolders Holders, List<KeyFreeze>? Undecided)> AskHoldersAsync(
        ClusterId cluster,
        Hash256 key,
        Func<KeyFreeze, bool> mayBring
    )
    {
        var holders = await courier.HoldersAsync(key, cluster);
        var told = await courier.CollectAsync(key, holders.Local);
        List<KeyFreeze> heard = [.. told.SelectMany(freezes => freezes.All)];
        List<KeyFreeze> undecided = [];
        if (Unknown(heard).Any())
        {
            if (await PolicyAsync(key, cluster) is not { } policy)
                return (holders, null);
            undecided = await TakeInAsync(heard, cluster, policy, holders, mayBring);

            // A silent holder may be the one that proves a removal.
            if (told.Count < holders.Local.Length && Unknown(heard).Except(undecided).Any(freeze => WouldStand(freeze, policy)))
                return (holders, null);
        }

        // A site with few holders goes on without them, as its key does.
        return (holders, told.Count < Math.Min(holders.Faulty + 1, holders.Local.Length - holders.Faulty) ? null : undecided);
    }

    private async Task<FreezeReport[]> SpreadAsync(Hash256 key, ClusterId cluster, IEnumerable<KeyFreeze> heard, bool isNew = false)
    {
        // A key that is lost keeps its freezes, and a restore must hear of those that only a surviving node has.
        if (await PolicyAsync(key, cluster) is not { } policy)
            return [.. kept.State.Of(key), .. Unknown(heard).Select(freeze => FreezesState.ReportOf(freeze, cluster, time.GetUtcNow()))];

        await ChangeAsync(state => state.WithoutLifted(key, policy));
        var holders = await courier.HoldersAsync(key, cluster);
        _ = await TakeInAsync([.. heard], cluster, policy, holders, mayBring: _ => true);
        if (!isNew)
            await Task.WhenAll(kept.State.Of(key).Where(report => report.Mark().Payee is not null).Select(DropIfCarriedOutAsync));
        return await Task.WhenAll(kept.State.Of(key).Select(BringAsync));

        // This grid may have missed the policy between a payee's removal and their return.
        async Task DropIfCarriedOutAsync(FreezeReport removal)
        {
            if (await courier.CountCarriedOutAsync(removal.Freeze.Read(), holders.All) > holders.Faulty)
                await ChangeAsync(state => state with { All = state.All.Remove(removal) });
        }

        async Task<FreezeReport> BringAsync(FreezeReport report)
        {
            var storing = await courier.BringAsync(report.Freeze.Read(), holders.All, isNew);
            return report with { Holders = storing, Lacking = holders.All.RemoveRange(storing) };
        }
    }

    // One node may lie. Holders also know the earlier policies, under which a freeze may have been signed, or a removal carried out.
    // Answers the well-signed removals that are still not stored.
    private async Task<List<KeyFreeze>> TakeInAsync(
        List<KeyFreeze> heard,
        ClusterId cluster,
        KeyPolicy policy,
        FreezeHolders holders,
        Func<KeyFreeze, bool> mayBring
    )
    {
        var areProven = Unknown(heard).Where(MayStand).ToLookup(IsProven);
        foreach (var freeze in areProven[true])
            await StoreAsync(freeze);
        await Task.WhenAll(areProven[false].Take(MaxUnproven).Where(mayBring).Select(StoreIfHoldersDoAsync));
        return [.. Unknown(areProven[false]).Where(freeze => WouldStand(freeze, policy))];

        int TellersOf(KeyFreeze removal) => heard.Count(told => told.Mark == removal.Mark);

        // A removal stays well signed after its payee was added again, so only more holders than may lie show that it stands.
        bool IsProven(KeyFreeze freeze) =>
            FreezeCheck.Under(policy, freeze).Refusal is null && (freeze.Mark.Payee is null || TellersOf(freeze) > holders.Faulty);

        // A site with fewer holders asks the others about a removal that all of its own have.
        bool MayStand(KeyFreeze freeze) =>
            !freeze.Mark.IsEndedBy(policy)
            && (freeze.Mark.Payee is null || TellersOf(freeze) >= Math.Min(holders.Faulty + 1, holders.Local.Length));

        async Task StoreIfHoldersDoAsync(KeyFreeze freeze)
        {
            if ((await courier.BringAsync(freeze, holders.All)).Length > holders.Faulty)
                await StoreAsync(freeze);
        }

        Task StoreAsync(KeyFreeze freeze) =>
            ChangeAsync(state => state.Covers(freeze) ? state : state.With(freeze, cluster, policy, time.GetUtcNow()));
    }

    private static bool WouldStand(KeyFreeze freeze, KeyPolicy policy) =>
        !freeze.Mark.IsEndedBy(policy) && FreezeCheck.Under(policy, freeze).Refusal is null;

    // What most nodes tell comes first.
    private IEnumerable<KeyFreeze> Unknown(IEnumerable<KeyFreeze> heard) =>
        heard
            .CountBy(freeze => freeze)
            .OrderByDescending(same => same.Value)
            .Select(same => same.Key)
            .Where(freeze => !kept.State.Covers(freeze));

    // The stored policy, if the freeze counts under it. That takes no holder's answer.
    private async Task<(ClusterId Cluster, KeyPolicy Policy)?> AdmittingAsync(KeyFreeze freeze) =>
        await keys.FindAsync(freeze.Key) is { } key
        && KeyPolicy.Parse(key.PolicyDocument.Span).Is(out var policy, out _)
        && FreezeCheck.Under(policy, freeze).Refusal is null
            ? (key.Clusters[0], policy)
            : null;

    private Task<KeyPolicy?> PolicyAsync(Hash256 key, ClusterId cluster) =>
        policies.InForceAsync(GrainFactory, key, [cluster], CancellationToken.None);

    // After a round from the future, the time would no longer tell a later freeze from an earlier one.
    private Refusal? CheckRound(KeyFreeze freeze, KeyPolicy policy)
    {
        var next = kept.State.Find(freeze)?.Mark().Round + 1 ?? policy.Lifts.Next(freeze.Mark.Client).Round;
        var latest = (ulong)(time.GetUtcNow() + MaxClockError).ToUnixTimeSeconds();
        return freeze.Mark.Round <= Math.Max(next, latest)
            ? null
            : new Refusal(
                RefusalCode.InputMalformed,
                "a freeze's round is its time in Unix seconds, and this one is more than a day ahead"
            );
    }

    // Enclaves go by the policy alone, so it is here that a revoked administrator is kept from freezing.
    private async Task<Refusal?> CheckCertificateAsync(RoleCertificate signer) =>
        await authorities.GetAsync(GrainFactory, fresh: true, CancellationToken.None) is { } trusted
            ? ChainVerifier
                .Verify(
                    signer,
                    CertificateRole.Admin,
                    trusted,
                    time.GetUtcNow().NotBefore(trusted.HighestSignedTime),
                    OverdueLists.Tolerated
                )
                .Refusal
            : null;

    private async Task ChangeAsync(Func<FreezesState, FreezesState> change)
    {
        var before = kept.State;
        await kept.WriteAsync(change, CancellationToken.None);
        if (ReferenceEquals(kept.State, before))
            return;
        view.Outdate();

        // The survey tells the feed. If this one fails, the next regular one does.
        GrainFactory.GetGrain<IKeySafetyGrain>(IGridGrain.Key).ListAsync(fresh: true, CancellationToken.None).Ignore();
    }
}
