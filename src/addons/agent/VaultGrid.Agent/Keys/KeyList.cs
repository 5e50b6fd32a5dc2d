namespace VaultGrid.Agent;

/// <summary>The keys on offer at one moment. Immutable, and the same instance for as long as nothing changes.</summary>
public sealed class KeyList
{
    private readonly Dictionary<string, AgentKey> _byName;
    private readonly Dictionary<Guid, AgentKey> _byId;
    private readonly ILookup<string, AgentKey> _byKey;

    internal KeyList(IReadOnlyList<AgentKey> keys, long version)
    {
        (All, Version) = (keys, version);
        _byName = keys.ToDictionary(key => key.Name, StringComparer.Ordinal);
        _byId = keys.ToDictionary(key => key.Id);
        _byKey = keys.ToLookup(key => KeyIds.IdentityOf(key.Description), StringComparer.Ordinal);
    }

    /// <summary>The keys, in the ordinal order of their names.</summary>
    public IReadOnlyList<AgentKey> All { get; }

    /// <summary>Grows with each change, within one process.</summary>
    public long Version { get; }

    public AgentKey? Named(string name) => _byName.GetValueOrDefault(name);

    public AgentKey? WithId(Guid id) => _byId.GetValueOrDefault(id);

    /// <summary>All pairs on offer of the key that one belongs to.</summary>
    public IEnumerable<AgentKey> PairsOf(AgentKey key) => _byKey[KeyIds.IdentityOf(key.Description)];

    /// <summary>The refusal of a name whose pair the key doesn't have. A name never passes to another pair.</summary>
    internal static Refusal Gone(string name, KeyPlace meant, KeyDescription key)
    {
        var why =
            meant.Master > 0 ? $"master key {meant}, which the Domain doesn't have" : $"the path {meant}, at which the key may not sign";
        var other = $"{KeyIds.WholeOf(key.Reference)}@{KeyPlace.UsualOf(key)[0]}";
        return new Refusal(RefusalCode.KeyUnknown, $"'{name}' means {why}: name another key pair, such as {other}");
    }
}
