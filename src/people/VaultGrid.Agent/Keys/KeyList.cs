namespace VaultGrid.Agent;

/// <summary>The keys on offer at one moment. Immutable, and the same instance for as long as nothing changes.</summary>
public sealed class KeyList
{
    private readonly Dictionary<string, AgentKey> _byName;
    private readonly Dictionary<Guid, AgentKey> _byId;

    internal KeyList(IReadOnlyList<AgentKey> keys, long version)
    {
        (All, Version) = (keys, version);
        _byName = keys.ToDictionary(key => key.Name, StringComparer.Ordinal);
        _byId = keys.ToDictionary(key => key.Id);
    }

    /// <summary>The keys, in the ordinal order of their names.</summary>
    public IReadOnlyList<AgentKey> All { get; }

    /// <summary>Grows with each change, within one process.</summary>
    public long Version { get; }

    public AgentKey? Named(string name) => _byName.GetValueOrDefault(name);

    public AgentKey? WithId(Guid id) => _byId.GetValueOrDefault(id);
}
