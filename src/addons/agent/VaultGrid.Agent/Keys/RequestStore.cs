using System.Collections.Concurrent;

namespace VaultGrid.Agent;

/// <summary>Filed requests by the hash of their call: one file each, until they expire. Safe from any thread.</summary>
internal sealed class RequestStore
{
    private readonly ConcurrentDictionary<Hash256, FiledRequest> _filed = new();

    // Signed requests give way when the store is full.
    private readonly ConcurrentDictionary<Hash256, bool> _signed = new();
    private readonly HashSet<Hash256> _reserved = [];
    private readonly Lock _room = new();
    private readonly string _directory;
    private readonly TimeProvider _time;

    public RequestStore(string directory, int limit, TimeProvider time, Action<string> log)
    {
        (_directory, Limit, _time) = (directory, limit, time);
        DurableFile.CreateDirectory(directory);
        foreach (var path in Directory.GetFiles(directory))
        {
            if (path.EndsWith(".partial", StringComparison.Ordinal))
                File.Delete(path);
            else if (Hash256.TryParse(Path.GetFileName(path), out var call) && FiledRequest.FromBytes(File.ReadAllBytes(path)) is { } filed)
                _filed[call] = filed;
            else
                log($"warning: {path} is left out: it is no filed request of this version");
        }

        RemoveExpired();
    }

    public int Limit { get; }

    public FiledRequest? Find(Hash256 call) => _filed.TryGetValue(call, out var filed) && IsValid(filed) ? filed : null;

    /// <summary>Makes room for the request of a call, until <see cref="Add"/> or <see cref="Release"/>; false if there is none.</summary>
    public bool TryReserve(Hash256 call)
    {
        lock (_room)
        {
            RemoveExpired();
            if (_filed.Count + _reserved.Count >= Limit && !_signed.IsEmpty)
                Remove(_signed.Keys.MinBy(signed => _filed.GetValueOrDefault(signed)?.Expires));
            if (_filed.Count + _reserved.Count >= Limit)
                return false;
            _reserved.Add(call);
            return true;
        }
    }

    public void Release(Hash256 call)
    {
        lock (_room)
            _reserved.Remove(call);
    }

    public void Add(Hash256 call, FiledRequest filed)
    {
        lock (_room)
        {
            DurableFile.Write(PathOf(call), filed.ToBytes());
            _reserved.Remove(call);
            _filed[call] = filed;
        }
    }

    /// <returns>True the first time.</returns>
    public bool MarkSigned(Hash256 call)
    {
        lock (_room)
            return _filed.ContainsKey(call) && _signed.TryAdd(call, true);
    }

    public void Remove(Hash256 call)
    {
        lock (_room)
        {
            _signed.TryRemove(call, out _);
            if (_filed.TryRemove(call, out _))
                DurableFile.Delete(PathOf(call));
        }
    }

    private bool IsValid(FiledRequest filed) => _time.GetUtcNow() <= filed.Expires;

    private void RemoveExpired()
    {
        foreach (var (call, _) in _filed.Where(each => !IsValid(each.Value)))
            Remove(call);
    }

    private string PathOf(Hash256 call) => Path.Combine(_directory, call.ToString());
}
