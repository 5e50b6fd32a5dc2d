using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.LocalGrid;

/// <summary>A grid that was left in a directory, read from what lies there: each part of it has its place.</summary>
public static class LeftGrid
{
    // There while a grid is being made.
    internal const string ChainPart = "chain";

    private const string Unfinished = "unfinished";

    /// <summary>What the grid in a directory looks like; null where there is none, or one that was never finished.</summary>
    /// <exception cref="LocalGridException">There is one, and it can't go on.</exception>
    public static LocalGridOptions? Find(string directory)
    {
        ArgumentNullException.ThrowIfNull(directory);
        if (LeftSites.CountIn(directory) is > 0 and var sites)
            throw new LocalGridException($"{directory} holds {sites} sites, not one grid: name another directory");
        var ceremony = Path.Combine(directory, "ceremony");
        if (!File.Exists(ConfigurationOf(directory)) || !File.Exists(LocalCeremony.PolicyIn(ceremony)) || IsUnfinished(directory))
            return null;
        var hasDatabase = File.Exists(OutsideDatabaseMarkOf(directory));
        if (!hasDatabase && Setting(directory, "Storage", "Kind")?.ToString() != "sqlite")
            throw new LocalGridException(
                $"the grid in {directory} had its state in a PostgreSQL that went with it, and can't go on: name another directory"
            );

        var nodes = Directory.GetDirectories(directory, "node-*").Select(NodeIn).ToList();
        var clusters = nodes.CountBy(node => node.Cluster).OrderBy(cluster => cluster.Key.Number).Select(cluster => cluster.Value).ToList();
        if (clusters.Count == 0)
            return null;
        var large = clusters.TakeWhile(size => size == clusters[0]).Count();
        var first = (int)nodes.Min(each => each.Cluster.Number);
        var node = Path.Combine(directory, $"node-{first}-1");
        return new LocalGridOptions
        {
            Directory = directory,
            Database = hasDatabase ? Setting(directory, "Storage", "Connection")?.ToString() : null,
            Site = first == 1 ? null : new SitePlace(first, first, null),
            Clusters = large,
            Nodes = clusters[0],
            SmallClusters = clusters.Count - large,
            Admins = LocalCeremony.AdminsIn(ceremony),
            Quorum = LocalCeremony.ReadPolicy(ceremony).Quorum,
            Image = VirtualMachine.ImageOf(Path.Combine(directory, $"node-1-{clusters[0]}")),
            Adapter =
                Directory.Exists(Path.Combine(node, "token")) ? LocalAdapter.Pkcs11
                : Directory.Exists(Path.Combine(node, "tpm")) ? LocalAdapter.Tpm
                : LocalAdapter.Software,
        };
    }

    /// <summary>The port at which its relay was.</summary>
    internal static int? PortIn(string directory) => RelaySetting(directory, "Port")?.GetValue<int>();

    /// <summary>The port at which its console was.</summary>
    internal static int? ConsolePortIn(string directory) => RelaySetting(directory, "LocalConsole")?["Port"]?.GetValue<int>();

    /// <summary>A port of its first silo's membership, if that is still free.</summary>
    internal static int? SiloPortIn(string directory, string name) =>
        Setting(directory, "Membership", name)?.GetValue<int>() is { } port && FreePort.IsFree(port) ? port : null;

    /// <summary>Notes that the grid's PostgreSQL is the user's, and outlasts it.</summary>
    internal static void MarkOutsideDatabase(string directory) => DurableFile.Write(OutsideDatabaseMarkOf(directory), "");

    /// <summary>Marks a directory as one where a grid is being made.</summary>
    internal static void Begin(string directory) => DurableFile.Write(Path.Combine(directory, Unfinished), "");

    /// <summary>Whether a directory has that mark.</summary>
    internal static bool IsUnfinished(string directory) => File.Exists(Path.Combine(directory, Unfinished));

    /// <summary>Takes the mark away, for good.</summary>
    internal static void Finish(string directory) => DurableFile.Delete(Path.Combine(directory, Unfinished));

    /// <summary>Removes the parts of a grid and nothing else.</summary>
    internal static void Remove(string directory)
    {
        foreach (var part in Directory.GetDirectories(directory).Where(part => IsPart(Path.GetFileName(part))))
            Directory.Delete(part, recursive: true);
        File.Delete(Path.Combine(directory, "database.log"));
        File.Delete(Path.Combine(directory, Unfinished));
    }

    private static bool IsPart(string name) =>
        name is "ceremony" or "relay" or ChainPart
        || name.StartsWith("node-", StringComparison.Ordinal)
        || name.StartsWith(SitePlace.Prefix, StringComparison.Ordinal)
        || name.StartsWith("silo", StringComparison.Ordinal);

    private static string ConfigurationOf(string directory) => Path.Combine(directory, "silo", "silo.json");

    private static string OutsideDatabaseMarkOf(string directory) => Path.Combine(directory, "silo", "outside-database");

    private static NodeId NodeIn(string directory)
    {
        var name = Path.GetFileName(directory);
        return NodeId.TryParse(name["node-".Length..].Replace('-', '/'), out var node)
            ? node
            : throw new LocalGridException($"{directory} is no node's directory");
    }

    private static JsonNode? RelaySetting(string directory, string name)
    {
        var apart = Path.Combine(directory, "relay", "relay.json");
        return SettingIn(File.Exists(apart) ? apart : ConfigurationOf(directory), "Relay", name);
    }

    private static JsonNode? Setting(string directory, string section, string name) => SettingIn(ConfigurationOf(directory), section, name);

    private static JsonNode? SettingIn(string file, string section, string name)
    {
        try
        {
            return JsonNode.Parse(File.ReadAllText(file))?["VaultGrid"]?[section]?[name];
        }
        catch (Exception damaged) when (damaged is JsonException or InvalidOperationException)
        {
            throw new LocalGridException($"{file} is damaged: {damaged.Message}", damaged);
        }
    }
}
