namespace VaultGrid.Node;

/// <summary>The secrets of a key's signatures that are between two rounds. Beyond the limit the oldest is given up.</summary>
internal sealed class OpenSessions : IDisposable
{
    private const int Limit = 256;

    private readonly OrderedDictionary<Hash256, SecretBytes> _open = [];

    /// <summary>The same again until it is taken; it stays this table's.</summary>
    public SecretBytes Begin(Hash256 name, Func<SecretBytes> draw)
    {
        if (Find(name) is { } known)
            return known;
        if (_open.Count == Limit)
            Take(_open.GetAt(0).Key)!.Dispose();
        return _open[name] = draw();
    }

    /// <summary>It stays this table's.</summary>
    public SecretBytes? Find(Hash256 name) => _open.GetValueOrDefault(name);

    public SecretBytes? Take(Hash256 name) => _open.Remove(name, out var random) ? random : null;

    public void EndAll(Func<SecretBytes, bool> isOver)
    {
        foreach (var (name, _) in _open.Where(session => isOver(session.Value)).ToList())
            Take(name)!.Dispose();
    }

    public void Load(ref WireReader reader)
    {
        for (var left = reader.Count(Limit); left > 0; left--)
            _open[reader.Hash()] = reader.Secret();
    }

    public void Save(SecretBuffer buffer)
    {
        buffer.WriteUInt32((uint)_open.Count);
        foreach (var (name, random) in _open)
            buffer.Public(new WireWriter().Hash(name)).Secret(random);
    }

    public void Dispose()
    {
        foreach (var random in _open.Values)
            random.Dispose();
    }
}
