namespace VaultGrid.Grains.Signing;

/// <summary>
/// Keeps one key's <see cref="PresignaturePool"/> filled, one session at a time and only while nobody waits for a signature, and has
/// enclaves wipe what leaves it unused. With a full pool it has the links made that other signers would need. Used on the turns of one
/// activation.
/// </summary>
internal sealed class Presigner : IPresignatures
{
    private readonly SessionCoordination _coordination;
    private readonly PresignLimits _limits;
    private readonly Func<SigningGroup?> _current;
    private readonly PresignaturePool _pool;

    // The group of the last presignature: the way to the signers of all that are in the pool.
    private SigningGroup? _prepared;

    // What signatures have taken is replaced, also in a pool that has more than its key's share by now.
    private int _unreplaced;

    /// <param name="coordination">The silo's services.</param>
    /// <param name="limits">The pool's size and times.</param>
    /// <param name="current">Gives the key's version in force; null where nothing is to be prepared any more.</param>
    public Presigner(SessionCoordination coordination, PresignLimits limits, Func<SigningGroup?> current)
    {
        (_coordination, _limits, _current) = (coordination, limits, current);
        _pool = new PresignaturePool(coordination.Time, Discard);
    }

    public int Count => _pool.Count;

    private bool IsStopping => _coordination.Stopping.IsCancellationRequested;

    public ValueTask<Presignature?> TakeAsync(SigningJob job, CancellationToken cancellationToken) => new(Take([], job.Admits));

    /// <summary>Takes one out for good; null where none suits.</summary>
    /// <param name="avoid">Nodes that the caller holds penalties against, besides those known here.</param>
    /// <param name="admits">True for the nodes that may sign.</param>
    public Presignature? Take(ImmutableArray<NodeId> avoid, Func<NodeId, bool> admits)
    {
        if (_pool.Count == 0 || _current() is not { } group)
            return null;
        var taken = _pool.Take(presignature => IsSpoiled(presignature, group) || presignature.Signers.Any(avoid.Contains), admits);
        if (taken is null)
            return null;
        _coordination.Instruments.OnDepth(taken.Plan.Protocol, -1);
        _unreplaced++;
        return taken;
    }

    public void Drop(NodeId node) => _pool.Prune(presignature => presignature.Signers.Contains(node));

    /// <summary>Discards those that all of these nodes take part in.</summary>
    public void DropWithAll(ImmutableArray<NodeId> nodes) => _pool.Prune(presignature => nodes.All(presignature.Signers.Contains));

    public void Clear() => _pool.Prune(_ => true);

    /// <summary>Prepares sessions until the pool is full, and then links. Not to be called while a call is under way.</summary>
    /// <returns>The reason why it stopped early, or null.</returns>
    public async Task<Refusal?> FillAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested && !IsStopping && _current() is { } group)
        {
            if (!group.Load.IsIdle(_limits.After))
            {
                await Task.Delay(_limits.After, _coordination.Time, cancellationToken)
                    .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
                continue;
            }

            _pool.Prune(presignature => IsSpoiled(presignature, group));
            Refusal? refusal;
            if (_pool.Count < _limits.Size && (_pool.Count < group.MostPrepared || _unreplaced > 0))
                refusal = await PrepareAsync(group, cancellationToken);
            else if (group.Links is { } links && links.BeginMissing(group, await UnpenalisedAsync(group, cancellationToken)) is { } link)
                refusal = await AwaitAsync(link, group);
            else
                break;
            if (refusal is not null)
                return refusal;
        }

        return null;
    }

    private static bool IsSpoiled(Presignature presignature, SigningGroup group) =>
        presignature.Plan.ShareVersion != group.Key.ShareVersion
        || presignature.Signers.Any(node => group.Penalties.Of(node) > 0)
        || group.Penalties.IsBlocked(presignature.Signers);

    private static async Task<ImmutableArray<NodeId>> UnpenalisedAsync(SigningGroup group, CancellationToken cancellationToken) =>
        [.. (await group.Candidates.ListAsync(fresh: false, cancellationToken)).Where(node => group.Penalties.Of(node) == 0)];

    private async Task<Refusal?> PrepareAsync(SigningGroup group, CancellationToken cancellationToken)
    {
        var (started, failures) = (_coordination.Time.GetUtcNow(), group.NewFailures());
        using var late = new CancellationTokenSource(group.Limits.Deadline, _coordination.Time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, late.Token, _coordination.Stopping);
        if (!SignerChoice.Choose(group, await UnpenalisedAsync(group, deadline.Token), failures).Is(out var signers, out var refusal))
            return refusal;

        while (true)
        {
            var drive = new SessionDrive(_coordination, group, signers);
            var presignature = await drive.PrepareAsync(deadline.Token);

            // The parts that enclaves hold of it expire.
            if (IsStopping || cancellationToken.IsCancellationRequested)
                return null;
            if (presignature is not null)
            {
                Add(presignature, group, started + _limits.Life);
                return null;
            }

            drive.Abandon();
            if (_coordination.RecordFailure(group, drive, failures))
                return drive.Failures[0].ToRefusal();
        }
    }

    private void Add(Presignature presignature, SigningGroup group, DateTimeOffset until)
    {
        (_prepared, _unreplaced) = (group, Math.Max(0, _unreplaced - 1));
        _pool.Add(presignature, until);
        _coordination.Instruments.OnPrepared(presignature.Plan.Protocol);
        _coordination.Instruments.OnDepth(presignature.Plan.Protocol, 1);
    }

    private async Task<Refusal?> AwaitAsync(LinkSession link, SigningGroup group)
    {
        await link.Made;
        if (IsStopping || !link.Drive.HasFailed)
            return null;
        _ = _coordination.RecordFailure(group, link.Drive, group.NewFailures());
        return link.Drive.Failures[0].ToRefusal();
    }

    // Enclaves hold a presignature's secrets until they are told, or for an hour.
    private void Discard(Presignature presignature)
    {
        _coordination.Instruments.OnDepth(presignature.Plan.Protocol, -1);
        if (!IsStopping)
            _prepared!.Close(presignature.Plan.Session, presignature.Signers);
    }
}

/// <summary>The bounds of a pool of presignatures.</summary>
/// <param name="Size">The number that it keeps.</param>
/// <param name="After">The time without a signature before one is prepared.</param>
/// <param name="Life">The time within which one is used or discarded.</param>
internal sealed record PresignLimits(int Size, TimeSpan After, TimeSpan Life);
