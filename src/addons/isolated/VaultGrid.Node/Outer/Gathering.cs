namespace VaultGrid.Node;

/// <summary>
/// The work of one cycle while it comes in. Where there is more than the mailbox holds, platforms take turns; they offer the rest again.
/// </summary>
internal sealed class Gathering
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, Parcel> _parcels = [];
    private readonly Dictionary<Hash256, (NodeMark? Mark, TimeSpan? ClockSkew)> _testimonies = [];
    private readonly TaskCompletionSource _hasWork = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _isFull = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task HasWork => _hasWork.Task;

    public Task IsFull => _isFull.Task;

    // One platform whose clock agrees is enough: a wrong or hostile one can't put the node at fault.
    private TimeSpan? ClockSkew => _testimonies.Values.Select(one => one.ClockSkew).MinBy(skew => skew?.Duration());

    public void Add(Hash256 platform, NodeMark? mark, TimeSpan? clockSkew)
    {
        lock (_gate)
            _testimonies[platform] = (mark, clockSkew);
    }

    /// <summary>True where the platforms know better than the last cycle how old the store is, or whether the clock is right.</summary>
    public bool Contradicts(NodeHealth? health)
    {
        lock (_gate)
        {
            return health is not null
                && _parcels.Count > 0
                && (
                    _parcels.Keys.Any(platform => MarkOf(platform)?.IsBeyond(health.Mark.LamportKey, health.Mark.Cycle) == true)
                    || (ClockSkew is { } skew && NodeClock.IsWrong(skew) != NodeClock.IsWrong(health.ClockSkew))
                );
        }
    }

    /// <summary>False once there is enough.</summary>
    public bool Add(Parcel parcel)
    {
        lock (_gate)
        {
            var before = _parcels.GetValueOrDefault(parcel.Platform)?.Envelopes ?? [];
            _parcels[parcel.Platform] = parcel with
            {
                Envelopes = [.. before.Concat(parcel.Envelopes).DistinctBy(envelope => envelope.Nonce)],
            };
            if (parcel.WantsNonces || parcel.Envelopes.Count > 0)
                _hasWork.TrySetResult();
            if (_parcels.Values.Sum(each => each.Envelopes.Sum(envelope => envelope.Size)) >= Parcel.Room)
                _isFull.TrySetResult();
            return !IsFull.IsCompleted;
        }
    }

    /// <summary>What fits. In each cycle another platform is first.</summary>
    public CycleWork Pack(ulong cycle)
    {
        lock (_gate)
        {
            var all = _parcels.Values.OrderBy(parcel => parcel.Platform.ToString(), StringComparer.Ordinal).ToArray();
            var (first, room) = ((int)(cycle % (ulong)all.Length), Parcel.Room);
            Parcel[] inTurn = [.. all[first..].Concat(all[..first]).Take(NodeDirectory.PlatformLimit)];
            var taken = inTurn
                .SelectMany(parcel => parcel.Envelopes.Select((envelope, place) => (parcel.Platform, Envelope: envelope, Place: place)))
                .OrderBy(one => one.Place)
                .TakeWhile(one => (room -= one.Envelope.Size) >= 0)
                .ToLookup(one => one.Platform, one => one.Envelope);
            return new CycleWork(
                [.. inTurn.Select(parcel => parcel with { Envelopes = [.. taken[parcel.Platform]] })],
                [.. _testimonies.Values.Select(one => one.Mark).OfType<NodeMark>().Take(NodeDirectory.PlatformLimit)],
                ClockSkew
            );
        }
    }

    private NodeMark? MarkOf(Hash256 platform) => _testimonies.GetValueOrDefault(platform).Mark;
}
