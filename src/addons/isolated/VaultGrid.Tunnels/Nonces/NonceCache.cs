namespace VaultGrid.Tunnels;

/// <summary>
/// A platform's stock of one node's nonces: dealt out oldest first, each once, none that is about to expire. One caller at a time.
/// </summary>
public sealed class NonceCache
{
    /// <summary>How many batches a node keeps alive for one platform.</summary>
    public const int Batches = 4;

    /// <summary>What is left of a nonce's life when it is dealt out, at least: it has to last until the node's next cycle.</summary>
    public static readonly TimeSpan Margin = TimeSpan.FromHours(2);

    private readonly List<NonceBatch> _batches = [];
    private NonceId _next;

    /// <summary>Takes a verified batch, unless it has come before.</summary>
    public void Add(NonceBatch batch)
    {
        if (_batches is [.., var newest] && batch.Number <= newest.Number)
            return;
        if (_batches.Count == Batches)
            _batches.RemoveAt(0);
        _batches.Add(batch);
    }

    public NonceBatch? Find(uint number) => _batches.Find(batch => batch.Number == number);

    public int Count(DateTimeOffset now) => _batches.Sum(batch => Left(batch, now));

    /// <summary>True where less than half a batch is left, or will be soon.</summary>
    public bool IsLow(DateTimeOffset now) => _batches is not [.., var newest] || 2 * Count(now + Margin) <= newest.Count;

    public NonceId? Take(DateTimeOffset now)
    {
        if (_batches.Find(batch => Left(batch, now) > 0) is not { } oldest)
            return null;
        var nonce = new NonceId(oldest.Number, (uint)(oldest.Count - Left(oldest, now)));
        _next = nonce with { Index = nonce.Index + 1 };
        return nonce;
    }

    /// <summary>Gives up the batches that the node knows no more.</summary>
    public void DropBefore(uint number)
    {
        if (number > _next.Batch)
            _next = new NonceId(number, 0);
    }

    private int Left(NonceBatch batch, DateTimeOffset now) =>
        batch.Number < _next.Batch || batch.Expires <= now + Margin
            ? 0
            : batch.Count - (batch.Number == _next.Batch ? (int)_next.Index : 0);
}
