using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.Agent;

/// <summary>
/// Which pair of a key each of its names has meant (docs/reference/formats.md, "The agent's key pairs"). The first choice stays, whatever
/// paths and master keys the key gains or loses. Safe from any thread.
/// </summary>
internal sealed class KeyMemory
{
    private const int Version = 1;

    private readonly Lock _lock = new();
    private readonly SortedDictionary<string, KeyPlace> _places = new(StringComparer.Ordinal);
    private readonly string _path;
    private bool _isSaved;

    /// <param name="path">The file.</param>
    /// <param name="wasUsed">True if an agent has used the state directory before.</param>
    /// <exception cref="AgentStartException">The file is damaged.</exception>
    public KeyMemory(string path, bool wasUsed)
    {
        (_path, Inherits, _isSaved) = (path, wasUsed, File.Exists(path));
        if (_isSaved && !TryRead(File.ReadAllText(path)))
            throw new AgentStartException(
                $"{path} is damaged or of a newer agent: it says which key pair each name means",
                "put a copy back; or delete it, and name each pair as KEY@PATH or DOMAIN@VERSION"
            );
        Save();
    }

    /// <summary>True if an agent without such a file has used the directory. Its names meant a Domain's newest master key.</summary>
    public bool Inherits { get; private set; }

    /// <summary>The pair that a key has meant in some use. <see cref="Save"/> before anybody sees it.</summary>
    /// <param name="use">One word.</param>
    /// <param name="key">The key.</param>
    /// <param name="first">The pair that it means if it is new.</param>
    public KeyPlace Settle(string use, KeyDescription key, KeyPlace first)
    {
        // Nothing can change for a key with one pair, or none.
        if (key is { Derivation: KeyDerivation.None, Masters: [] } or { Type: KeyType.Symmetric })
            return first;
        var name = $"{use} {KeyIds.IdentityOf(key)}";
        lock (_lock)
        {
            _isSaved &= !_places.TryAdd(name, first);
            return _places[name];
        }
    }

    public void Save()
    {
        lock (_lock)
        {
            if (_isSaved)
                return;
            var pairs = new JsonObject(_places.Select(each => KeyValuePair.Create(each.Key, (JsonNode?)each.Value.ToString())));
            DurableFile.Write(
                _path,
                new JsonObject
                {
                    ["version"] = Version,
                    ["inherits"] = Inherits,
                    ["pairs"] = pairs,
                }.ToJsonString()
            );
            _isSaved = true;
        }
    }

    private bool TryRead(string text)
    {
        try
        {
            var json = JsonElement.Parse(text);
            Inherits = json.GetProperty("inherits").GetBoolean();
            foreach (var pair in json.GetProperty("pairs").EnumerateObject())
                _places[pair.Name] = KeyPlace.Parse(pair.Value.ToString()).Value;
            return json.GetProperty("version").GetInt32() == Version;
        }
        catch (Exception failure) when (failure is JsonException or FormatException or InvalidOperationException or KeyNotFoundException)
        {
            return false;
        }
    }
}
