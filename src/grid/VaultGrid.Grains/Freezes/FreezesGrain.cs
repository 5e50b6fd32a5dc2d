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
    private const int MaxUnverified = 8;

    private static readonly TimeSpan MaxClockError = TimeSpan.FromDays(1);

    private readonly DateTimeOffset _started = time.GetUtcNow();
    private readonly RemovalIntake _removals = new(courier, view, time);

    public Task<FreezeReports> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            new FreezeReports(kept.State.All)
            {
                GrainStarted = _started,
                Doubted = [.. _removals.Doubts.Select(doubt => new GivenFreeze(doubt.Removal.ToString()))],
            }
        );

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
        if (kept.State.Covers(heard))
            return;

        // A holder of this site has taken the removal. It could be a replay, which only all holders can tell.
        if (IsRemoval(heard) && await keys.FindAsync(heard.Key) is { } key)
        {
            _removals.Doubt(heard, key.Clusters[0]);
            await (await AskHoldersAsync(key.Clusters[0], heard.Key, isHeard: true)).Deciding;
        }
        else if (
            await AdmittingAsync(heard) is var (cluster, policy)
            && await CheckCertificateAsync(FreezeCheck.Under(policy, heard).Value) is null
            && CheckRound(heard, policy) is null
        )
            await ChangeAsync(state => state.WithoutLifted(heard.Key, policy).With(heard, cluster, policy, time.GetUtcNow()));
    }

    public async Task<Answer<FreezeReports>> RecallAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        // Doubts hold their payees' payments, so no other payment waits for the decision.
        var (areEnough, deciding) = await AskHoldersAsync(cluster, key, isHeard: false);
        deciding.Ignore();
        return areEnough
            ? new FreezeReports([.. kept.State.Of(key)])
            : new Refusal(RefusalCode.GridUnavailable, "too few holders tell now whether the key is frozen");
    }

    public async Task<Answer<FreezeReports>> SpreadAsync(Hash256? key, CancellationToken cancellationToken)
    {
        var told = await courier.CollectAsync();
        var heard = told.ToLookup(one => one.Freeze.Key, one => one.Freeze);
        var frozen = kept
            .State.All.Select(report => (report.Key, report.Cluster))
            .Concat(told.Select(one => (one.Freeze.Key, one.Cluster)))
            .Concat(_removals.Doubts.Select(doubt => (doubt.Removal.Key, doubt.Cluster)))
            .Where(one => key is null || one.Key == key)
            .DistinctBy(one => one.Key);

        var reports = new List<FreezeReport>();
        foreach (var some in frozen.Chunk(KeysAtOnce))
            reports.AddRange(
                (await Task.WhenAll(some.Select(one => SpreadAsync(one.Key, one.Cluster, heard[one.Key])))).SelectMany(ofKey => ofKey)
            );
        return new FreezeReports([.. reports]);
    }

    // Takes in the freezes that this site's holders have, and begins to decide on their removals.
    private async Task<(bool AreEnough, Task Deciding)> AskHoldersAsync(ClusterId cluster, Hash256 key, bool isHeard)
    {
        var holders = await courier.HoldersAsync(key, cluster);
        var doubts = _removals.DoubtsOf(key);
        var told = await courier.CollectAsync(key, holders.Local);
        List<KeyFreeze> heard = [.. told.SelectMany(freezes => freezes.All)];
        if ((!Unknown(heard).Any() && doubts is []) || await PolicyAsync(key, cluster) is not { } policy)
            return (holders.AreEnough(told.Count) && !Unknown(heard).Any(), Task.CompletedTask);

        var deciding = _removals.DecideAsync(
            new RemovalInquiry(cluster, holders, policy, told, doubts, isHeard),
            removal => kept.State.Covers(removal),
            removal => StoreAsync(removal, cluster, policy)
        );
        await TakeInFreezesAsync(heard, cluster, policy, holders);
        return (holders.AreEnough(told.Count), deciding);
    }

    private async Task<FreezeReport[]> SpreadAsync(Hash256 key, ClusterId cluster, IEnumerable<KeyFreeze> heard, bool isNew = false)
    {
        // A key that is lost keeps its freezes, and a restore must hear of those that only a surviving node has.
        if (await PolicyAsync(key, cluster) is not { } policy)
            return [.. kept.State.Of(key), .. Unknown(heard).Select(freeze => FreezesState.ReportOf(freeze, cluster, time.GetUtcNow()))];

        await ChangeAsync(state => state.WithoutLifted(key, policy));
        var holders = await courier.HoldersAsync(key, cluster);
        await TakeInFreezesAsync(heard, cluster, policy, holders);
        if (!isNew)
        {
            await Task.WhenAll(kept.State.Of(key).Where(report => report.Mark().Payee is not null).Select(DropIfCarriedOutAsync));
            if (Unknown(heard).Any(IsRemoval) || _removals.DoubtsOf(key) is not [])
                await (await AskHoldersAsync(cluster, key, isHeard: false)).Deciding;
        }

        return await Task.WhenAll(kept.State.Of(key).Select(BringAsync));

        // This grid may have missed the policy between a payee's removal and their return.
        async Task DropIfCarriedOutAsync(FreezeReport report)
        {
            var removal = report.Freeze.Read();
            var (_, carriedOut) = await courier.OfferAsync(removal, holders.All);
            if (
                carriedOut.Count > holders.Faulty
                && (await courier.CatchUpAsync(removal, cluster, carriedOut, holders.Faulty))?.Number > removal.Mark.Round
            )
                await ChangeAsync(state => state with { All = state.All.Remove(report) });
        }

        async Task<FreezeReport> BringAsync(FreezeReport report)
        {
            var storing = await courier.BringAsync(report.Freeze.Read(), holders.All, isNew);
            return report with { Holders = storing, Lacking = holders.All.RemoveRange(storing) };
        }
    }

    // One node may lie. Holders also know the earlier policies, under which a freeze may have been signed.
    private async Task TakeInFreezesAsync(IEnumerable<KeyFreeze> heard, ClusterId cluster, KeyPolicy policy, FreezeHolders holders)
    {
        var areVerified = Unknown(heard)
            .Where(freeze => !IsRemoval(freeze) && !freeze.Mark.IsEndedBy(policy))
            .ToLookup(freeze => FreezeCheck.Under(policy, freeze).Refusal is null);
        foreach (var freeze in areVerified[true])
            await StoreAsync(freeze, cluster, policy);
        await Task.WhenAll(areVerified[false].Take(MaxUnverified).Select(StoreIfHoldersDoAsync));

        async Task StoreIfHoldersDoAsync(KeyFreeze freeze)
        {
            if ((await courier.BringAsync(freeze, holders.All)).Length > holders.Faulty)
                await StoreAsync(freeze, cluster, policy);
        }
    }

    private static bool IsRemoval(KeyFreeze freeze) => freeze.Mark.Payee is not null;

    private Task StoreAsync(KeyFreeze freeze, ClusterId cluster, KeyPolicy policy) =>
        ChangeAsync(state => state.Covers(freeze) ? state : state.With(freeze, cluster, policy, time.GetUtcNow()));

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
