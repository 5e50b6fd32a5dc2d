namespace VaultGrid.Grains.Signing;

/// <summary>
/// The presignatures of one key. Each leaves exactly once: it is handed out, the oldest first, or it is discarded. In memory only, as its
/// nonces are. Used on the turns of one activation.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="discard">Gets each presignature that leaves unused.</param>
internal sealed class PresignaturePool(TimeProvider time, Action<Presignature> discard)
{
    private readonly List<(Presignature Presignature, DateTimeOffset Until)> _ready = [];

    public int Count => _ready.Count;

    public void Add(Presignature presignature, DateTimeOffset until) => _ready.Add((presignature, until));

    /// <summary>Takes one out; null where none suits.</summary>
    /// <param name="isSpoiled">True for those that are discarded on the way, as expired ones are.</param>
    /// <param name="admits">True for the nodes that may sign now. Presignatures of other nodes stay for other callers.</param>
    public Presignature? Take(Func<Presignature, bool> isSpoiled, Func<NodeId, bool> admits)
    {
        var (now, place) = (time.GetUtcNow(), 0);
        while (place < _ready.Count)
        {
            var (presignature, until) = _ready[place];
            if (until <= now || isSpoiled(presignature))
            {
                DiscardAt(place);
            }
            else if (presignature.Signers.All(admits))
            {
                _ready.RemoveAt(place);
                return presignature;
            }
            else
            {
                place++;
            }
        }

        return null;
    }

    /// <summary>Discards the spoiled and the expired.</summary>
    public void Prune(Func<Presignature, bool> isSpoiled)
    {
        var now = time.GetUtcNow();
        for (var place = _ready.Count - 1; place >= 0; place--)
        {
            if (_ready[place].Until <= now || isSpoiled(_ready[place].Presignature))
                DiscardAt(place);
        }
    }

    private void DiscardAt(int place)
    {
        var discarded = _ready[place].Presignature;
        _ready.RemoveAt(place);
        discard(discarded);
    }
}
