using System.Collections.Concurrent;
using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Freezes;

/// <summary>
/// A silo's copy of the freezes. The silo asks nobody for what they forbid, so a holder that was away signs nothing before it has them.
/// </summary>
internal sealed class FreezeView(
    IGrainFactory grains,
    AuthoritiesView authorities,
    PolicyView policies,
    IOptions<GridGrainOptions> options,
    TimeProvider time
)
{
    public static readonly TimeSpan FreshFor = TimeSpan.FromSeconds(1);

    // While the grain's silo is being replaced, keys that aren't frozen sign on by the last copy.
    private static readonly TimeSpan PatienceAfterFailure = TimeSpan.FromMilliseconds(100);

    private static readonly Refusal Unsure = new(RefusalCode.GridUnavailable, "the silo can't tell now whether the key is frozen");

    // For each key, the start of the grain that has asked its holders.
    private readonly ConcurrentDictionary<Hash256, DateTimeOffset?> _recalled = new();
    private volatile Snapshot _snapshot = new(FreezeSet.None, Generation: -1, 0, IsSure: true);
    private int _generation;

    private IFreezesGrain Grain => grains.GetGrain<IFreezesGrain>(IGridGrain.Key);

    /// <summary>Refuses a use of a key that a freeze forbids; <c>key.frozen</c>.</summary>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <param name="asked">What stands in a request's place, which may be a client's call.</param>
    /// <param name="certificates">Those that come beside it, of which screeners' and callers' matter.</param>
    public ValueTask<Refusal?> CheckAsync(Hash256 key, ReadOnlyMemory<byte> asked, IEnumerable<ReadOnlyMemory<byte>> certificates) =>
        CheckClientsAsync(key, ClientsOf(asked, certificates));

    /// <summary>Refuses a use of a key by these clients that a freeze forbids. The names are read only if the key has a freeze.</summary>
    public async ValueTask<Refusal?> CheckClientsAsync(Hash256 key, IEnumerable<string> clients) =>
        await StandingAsync(key) is { IsEmpty: false } standing ? standing.Forbids(clients) : null;

    /// <summary>Refuses a signature for a payee whom the key's quorum has removed.</summary>
    public async ValueTask<Refusal?> CheckPayeesAsync(SignRequest request, ReadOnlyMemory<byte> document)
    {
        if (!(await GetAsync(fresh: false)).OfKey(request.Key).HasRemovals)
            return null;
        return (await GetAsync(fresh: true))
            .OfKey(request.Key)
            .ForbidsPaying(!request.IsOwnCall(), () =>
                RequestReadings.Of(request, document.Span, TokenBook.BuiltIn).SelectMany(reading => reading.Effects)
            );
    }

    /// <summary>For an early check that signing repeats. Costs no call if the last copy, however old, has no freeze of the key.</summary>
    public async ValueTask<FreezeSet> KnownOfAsync(Hash256 key)
    {
        var known = _snapshot;
        var isFree = known.Generation == Volatile.Read(ref _generation) && known.Freezes.OfKey(key).IsEmpty;
        return isFree ? FreezeSet.None : await StandingAsync(key);
    }

    /// <summary>A key's freezes and doubts for what no holder checks again, so never by a copy that could not be renewed.</summary>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <param name="needsRecall">Refuses if the grain has started since the key's recall, and so has lost its doubts.</param>
    public async ValueTask<Outcome<SureFreezes>> SurelyOfAsync(Hash256 key, bool needsRecall)
    {
        var known = await RenewedAsync();
        return known.IsSure && (!needsRecall || IsRecalled(key, known))
            ? new SureFreezes(known.Freezes.OfKey(key), known.Doubted.OfKey(key))
            : Unsure;
    }

    /// <summary>
    /// Has the holders tell a key's freezes, once after each start of the grain: a failover may have lost one from the database.
    /// </summary>
    /// <returns>Why that isn't done yet.</returns>
    public async ValueTask<Refusal?> RecallAsync(ClusterId cluster, Hash256 key)
    {
        var known = await RenewedAsync();
        if (!known.IsSure)
            return Unsure;
        if (IsRecalled(key, known))
            return null;
        var recalling = Grain.RecallAsync(cluster, key, CancellationToken.None);
        await recalling.EndsWithinAsync(options.Value.EnclaveTimeout, time, CancellationToken.None);
        if (!recalling.IsCompletedSuccessfully)
            return Unsure;
        if ((await recalling).Refusal is { } untold)
            return untold.ToRefusal();
        Outdate();
        _recalled[key] = known.GrainStarted;
        return null;
    }

    /// <summary>Refuses a lift that holders would take for the end of a freeze which came after it; <c>state.conflict</c>.</summary>
    public async Task<Refusal?> CheckLiftAsync(Hash256 key, ReadOnlyMemory<byte> nextPolicy)
    {
        if (!KeyPolicy.Parse(nextPolicy.Span).Is(out var next, out _) || next.Lifts.IsEmpty)
            return null;
        foreach (var report in (await Grain.ListAsync(CancellationToken.None)).All.Where(report => report.Key == key))
        {
            var held = report.Freeze.Read().Mark;
            if (!next.Lifts.Contains(held) || next.Lifts.Contains(report.Mark()))
                continue;

            // Once another site has carried the lift out, every later change has it too.
            if ((await policies.InForceAsync(grains, key, [report.Cluster], CancellationToken.None))?.Lifts.Contains(held) != true)
                return new Refusal(RefusalCode.StateConflict, $"{held.Subject} was frozen again after this lift was written: ask anew");
        }

        return null;
    }

    /// <summary>The first of these lifted marks whose subject was frozen again since.</summary>
    public async Task<FreezeMark?> FindRefrozenAsync(Hash256 key, IReadOnlyList<FreezeMark> lifted)
    {
        if (lifted is [])
            return null;
        var standing = (await Grain.ListAsync(CancellationToken.None)).All.Where(one => one.Key == key).Select(one => one.Mark()).ToList();
        return lifted.Where(mark => standing.Exists(newest => newest.Covers(mark) && newest != mark)).Cast<FreezeMark?>().FirstOrDefault();
    }

    /// <summary>Follows a change that is done: it may have lifted a freeze, or have given a frozen key to a node.</summary>
    public async Task FollowAsync(Request done)
    {
        if (
            done is RestoreKeyRequest or RestoreSharedKeyRequest or ChangePolicyRequest { Removes: not [] }
            || !(await GetAsync(fresh: false)).IsEmpty
        )
            await Grain
                .SpreadAsync(done.ExistingKey(), CancellationToken.None)
                .EndsWithinAsync(options.Value.EnclaveTimeout, time, CancellationToken.None);
    }

    public void Outdate() => Interlocked.Increment(ref _generation);

    // A key with a freeze is asked about anew, so a lift counts at once.
    private async ValueTask<FreezeSet> StandingAsync(Hash256 key) =>
        (await GetAsync(fresh: false)).OfKey(key).IsEmpty ? FreezeSet.None : (await GetAsync(fresh: true)).OfKey(key);

    private async ValueTask<FreezeSet> GetAsync(bool fresh)
    {
        var known = _snapshot;
        if (!fresh && IsCurrent(known))
            return known.Freezes;
        return (await AskAsync(fresh || known.IsSure ? options.Value.StatusTimeout : PatienceAfterFailure)).Freezes;
    }

    private async ValueTask<Snapshot> RenewedAsync() =>
        _snapshot is { IsSure: true } known && IsCurrent(known) ? known : await AskAsync(options.Value.StatusTimeout);

    private bool IsRecalled(Hash256 key, Snapshot known) => _recalled.GetValueOrDefault(key) == known.GrainStarted;

    private bool IsCurrent(Snapshot known) =>
        known.Generation == Volatile.Read(ref _generation) && time.GetElapsedTime(known.Taken) < FreshFor;

    // An answer is as old as its question.
    private async Task<Snapshot> AskAsync(TimeSpan patience)
    {
        var (generation, asked) = (Volatile.Read(ref _generation), time.GetTimestamp());
        var listing = Grain.ListAsync(CancellationToken.None);
        await listing.EndsWithinAsync(patience, time, CancellationToken.None);
        if (!listing.IsCompletedSuccessfully)
            return _snapshot = _snapshot with { Generation = generation, Taken = time.GetTimestamp(), IsSure = false };
        var told = await listing;
        var freezes = FreezeSet.Of(told.All.Select(report => report.Freeze.Read()));
        return _snapshot = new Snapshot(freezes, generation, asked, IsSure: true, told.GrainStarted)
        {
            Doubted = FreezeSet.Of(told.Doubted.Select(given => given.Read())),
        };
    }

    private static ReadOnlyMemory<byte> CallerOf(ReadOnlyMemory<byte> asked) =>
        CallDocument.Parse(RequestPart.Unwrapped(asked.Span)).Is(out var call, out _) ? call.Call.Certificate : default;

    private IEnumerable<string> ClientsOf(ReadOnlyMemory<byte> asked, IEnumerable<ReadOnlyMemory<byte>> certificates)
    {
        foreach (var der in certificates.Append(CallerOf(asked)))
        {
            if (
                authorities.Certificates.Parse(der.Span).Is(out var certificate, out _)
                && certificate.Role == Model.Certificates.CertificateRole.Client
            )
                yield return certificate.Identity.Name;
        }
    }

    private sealed record Snapshot(FreezeSet Freezes, int Generation, long Taken, bool IsSure, DateTimeOffset? GrainStarted = null)
    {
        public FreezeSet Doubted { get; init; } = FreezeSet.None;
    }
}

/// <summary>A key's freezes and removals, and the removals that are in doubt, as of one moment.</summary>
internal sealed record SureFreezes(FreezeSet Standing, FreezeSet Doubted);
