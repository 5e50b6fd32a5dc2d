using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>
/// The private keys of the nonces that are out. Each is drawn on its own and wiped at its first use or at its expiry, so a store that is
/// stolen later opens no earlier tunnel.
/// </summary>
internal sealed class NonceStock : IDisposable
{
    /// <summary>Nonces in a batch while they go slowly.</summary>
    public const int LeastCount = 128;

    private const int Limit = NodeDirectory.PlatformLimit * NonceCache.Batches;

    private static readonly TimeSpan Life = TimeSpan.FromHours(24),
        Young = TimeSpan.FromMinutes(1);

    private readonly List<Batch> _batches = [];

    public void Load(ref WireReader reader) =>
        _batches.AddRange(
            reader.List(Limit, (ref from) => new Batch(from.U32(), from.Hash(), from.Time(), from.Field().ToArray(), from.Secret()))
        );

    public void Save(SecretBuffer buffer)
    {
        buffer.WriteUInt32((uint)_batches.Count);
        foreach (var batch in _batches)
            buffer.Public(new WireWriter().U32(batch.Number).Hash(batch.Platform).Time(batch.Issued).Bytes(batch.Spent)).Secret(batch.Keys);
    }

    /// <summary>A nonce's private key, once, and only for the platform that it was made for.</summary>
    public SecretBytes? Take(Hash256 platform, NonceId nonce)
    {
        var batch = _batches.Find(batch => batch.Number == nonce.Batch && batch.Platform == platform);
        if (batch is null || nonce.Index >= batch.Spent.Length || batch.Spent[nonce.Index] != 0)
            return null;
        batch.Spent[nonce.Index] = 1;
        return SecretBytes.Take(batch.Keys.Span.Slice((int)nonce.Index * X25519.Length, X25519.Length));
    }

    public void Expire(DateTimeOffset now) => _batches.FindAll(batch => (now - batch.Issued).Duration() >= Life).ForEach(Drop);

    public uint? Oldest => _batches.FirstOrDefault()?.Number;

    public uint? OldestOf(Hash256 platform) => _batches.Find(batch => batch.Platform == platform)?.Number;

    /// <summary>
    /// False where a batch that is young and hardly used would have to give way: Lamport keys are not burnt by asking. On reserve no young
    /// batch does.
    /// </summary>
    public bool MayIssue(Hash256 platform, DateTimeOffset now, bool isOnReserve) =>
        GivingWay(platform) is not { } oldest
        || !oldest.IsYoung(now)
        || (!isOnReserve && 2 * oldest.Spent.Count(spent => spent != 0) >= oldest.Spent.Length);

    /// <summary>Draws a batch, a larger one where the last went fast: its public keys and its expiry.</summary>
    public (byte[] Keys, DateTimeOffset Expires) Issue(
        uint number,
        Hash256 platform,
        int room,
        DateTimeOffset now,
        RandomNumberGenerator random
    )
    {
        var wanted =
            _batches.FindLast(batch => batch.Platform == platform) is { } last && last.IsYoung(now) ? 4 * last.Spent.Length : LeastCount;
        var count = Math.Min(wanted, Math.Min(room, NonceBatch.Limit));
        if (GivingWay(platform) is { } oldest)
            Drop(oldest);
        _batches.Add(new Batch(number, platform, now, new byte[count], SecretBytes.Random(count * X25519.Length, random)));

        var keys = new WireWriter(count * X25519.Length);
        for (var index = 0; index < count; index++)
        {
            using var key = _batches[^1].Keys.Slice(index * X25519.Length, X25519.Length);
            keys.Fixed(X25519.PublicKey(key));
        }

        return (keys.ToArray(), now + Life);
    }

    public void DropAll() => _batches.ToList().ForEach(Drop);

    public void Dispose() => DropAll();

    private Batch? GivingWay(Hash256 platform) =>
        _batches.FindAll(batch => batch.Platform == platform) is { Count: NonceCache.Batches } own ? own[0]
        : _batches.Count == Limit ? _batches[0]
        : null;

    private void Drop(Batch batch)
    {
        _batches.Remove(batch);
        batch.Keys.Dispose();
    }

    private sealed record Batch(uint Number, Hash256 Platform, DateTimeOffset Issued, byte[] Spent, SecretBytes Keys)
    {
        public bool IsYoung(DateTimeOffset now) => (now - Issued).Duration() < Young;
    }
}
