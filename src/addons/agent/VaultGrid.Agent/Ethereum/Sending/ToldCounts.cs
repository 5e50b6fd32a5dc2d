using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>The transaction counts that clients have just been told, and have not yet given as a nonce. Thread-safe.</summary>
internal sealed class ToldCounts(TimeProvider time)
{
    private const int Limit = 1024;

    /// <summary>How long a client takes at most from learning a nonce to its next send.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly List<(EthereumAddress Address, ulong Count, long Told)> _counts = [];

    public void Add(EthereumAddress address, ulong count)
    {
        lock (_lock)
        {
            if (_counts.Count >= Limit)
                _counts.RemoveAt(0);
            _counts.Add((address, count, time.GetTimestamp()));
        }
    }

    public bool Has(TransactionCall call)
    {
        lock (_lock)
            return IndexOf(call) >= 0;
    }

    /// <summary>Uses up one telling of a call's nonce. False if there is none, so the nonce is the client's own choice.</summary>
    public bool Take(TransactionCall call)
    {
        lock (_lock)
        {
            var index = IndexOf(call);
            if (index >= 0)
                _counts.RemoveAt(index);
            return index >= 0;
        }
    }

    private int IndexOf(TransactionCall call) =>
        _counts.FindIndex(each => each.Count == call.Nonce && each.Address == call.From && time.GetElapsedTime(each.Told) < Fresh);
}
