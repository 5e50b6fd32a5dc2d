using Microsoft.Extensions.Configuration.Json;

namespace VaultGrid.Relay;

/// <summary>A JSON configuration file that has been read already, within its size limit.</summary>
internal sealed class SettingsFile(byte[] utf8) : JsonConfigurationProvider(new JsonConfigurationSource()), IConfigurationSource
{
    private ILookup<string, string>? _children;

    public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

    /// <exception cref="FormatException">The file is no JSON object, or has a setting twice.</exception>
    public override void Load()
    {
        using var stream = new MemoryStream(utf8, writable: false);
        Load(stream);
        _children = null;
    }

    public override void Set(string key, string? value)
    {
        base.Set(key, value);
        _children = null;
    }

    // The base class searches all keys for each section, so that a long list of tokens would take quadratic time.
    public override IEnumerable<string> GetChildKeys(IEnumerable<string> earlierKeys, string? parentPath)
    {
        _children ??= Data
            .Keys.SelectMany(Steps)
            .Distinct()
            .ToLookup(step => step.Parent, step => step.Child, StringComparer.OrdinalIgnoreCase);
        return [.. _children[parentPath is null ? "" : $"{parentPath}:"].Concat(earlierKeys).Order(ConfigurationKeyComparer.Instance)];
    }

    private static IEnumerable<(string Parent, string Child)> Steps(string key)
    {
        var parent = "";
        foreach (var child in key.Split(':'))
        {
            yield return (parent, child);
            parent += $"{child}:";
        }
    }
}
