namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Shares out the sessions that enclaves can keep prepared among the shared keys that a silo signs with. A key that signs often gets a
/// whole pool. The others get less the more they are, so that they don't push each other's sessions out. Thread-safe.
/// </summary>
internal sealed class PresignRoom(TimeProvider time)
{
    /// <summary>A prepared session is used within this time or not at all. A key that has not signed for so long is not in use.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromMinutes(45);

    // An enclave has room for 1,024 sessions. The first keys keep the pools that they got while they were few.
    private const int SharedOut = 128,
        MostKeys = 384;

    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, (long Last, int Signatures)> _inUse = [];
    private long _tidied = time.GetTimestamp();

    public void OnSigned(Hash256 key)
    {
        lock (_gate)
        {
            if (time.GetElapsedTime(_tidied) >= TimeSpan.FromMinutes(1))
            {
                _tidied = time.GetTimestamp();
                foreach (var (idle, _) in _inUse.Where(use => time.GetElapsedTime(use.Value.Last) >= Life).ToList())
                    _inUse.Remove(idle);
            }

            // Signatures count while they follow each other closely: only then would one prepared session not do.
            var known = _inUse.GetValueOrDefault(key);
            var isClose = known.Signatures > 0 && time.GetElapsedTime(known.Last) < TimeSpan.FromSeconds(1);
            _inUse[key] = (time.GetTimestamp(), isClose ? Math.Min(known.Signatures + 1, SharedOut) : 1);
        }
    }

    /// <summary>The most sessions that a key is to keep prepared.</summary>
    public int For(Hash256 key)
    {
        lock (_gate)
        {
            var share = _inUse.Count > MostKeys ? 0 : Math.Max(1, SharedOut / Math.Max(1, _inUse.Count));
            return Math.Max(share, _inUse.GetValueOrDefault(key).Signatures - 1);
        }
    }
}
