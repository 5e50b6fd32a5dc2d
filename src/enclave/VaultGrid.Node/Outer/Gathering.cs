namespace VaultGrid.Node;

/// <summary>
/// The work of one cycle while it comes in. Where there is more than the mailbox holds, platforms take turns; they offer the rest again.
/// </summary>
internal sealed class Gathering
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, Parcel> _parcels = [];
    private readonly TaskCompletionSource _hasWork = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _isFull = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task HasWork => _hasWork.Task;

    public Task IsFull => _isFull.Task;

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
    public IReadOnlyList<Parcel> Pack(ulong cycle)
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
            return [.. inTurn.Select(parcel => parcel with { Envelopes = [.. taken[parcel.Platform]] })];
        }
    }
}
