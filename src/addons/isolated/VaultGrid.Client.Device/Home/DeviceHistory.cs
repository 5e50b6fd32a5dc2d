using System.Text.Json;

namespace VaultGrid.Client.Device;

/// <summary>
/// A device's diary, one JSON line for each event. At 8 MiB the file is set aside, and the one set aside before is dropped.
/// </summary>
public sealed class DeviceHistory
{
    private const long FileLimit = 8 << 20;

    private readonly Lock _gate = new();
    private readonly string _path;

    internal DeviceHistory(string path) => _path = path;

    private string Older => _path + ".1";

    /// <summary>All entries, oldest first.</summary>
    public IEnumerable<HistoryEntry> Entries() =>
        new[] { Older, _path }.Where(File.Exists).SelectMany(File.ReadLines).Select(EntryIn).OfType<HistoryEntry>();

    internal void Add(HistoryEntry entry)
    {
        lock (_gate)
        {
            if (new FileInfo(_path) is { Exists: true, Length: >= FileLimit })
                File.Move(_path, Older, overwrite: true);
            File.AppendAllText(_path, JsonSerializer.Serialize(entry, JsonSerializerOptions.Web) + "\n");
        }
    }

    // Null for a line that a power cut tore.
    private static HistoryEntry? EntryIn(string line)
    {
        try
        {
            return JsonSerializer.Deserialize<HistoryEntry>(line, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>Something that was done.</summary>
/// <param name="Time">When.</param>
/// <param name="Action">A command's action, or <c>record</c>.</param>
/// <param name="Subject">The key; of a recording the chain, the stage and the block.</param>
/// <param name="Where">The nodes; of a recording the platform.</param>
/// <param name="Id">The instruction's hash, as the nodes' audit logs have it; of a recording the transaction's.</param>
public sealed record HistoryEntry(DateTimeOffset Time, string Action, string Subject, string Where, string Id);
