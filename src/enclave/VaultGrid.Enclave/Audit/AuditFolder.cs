using System.Globalization;

namespace VaultGrid.Enclave;

/// <summary>
/// The folder of the log's files, beside the store. A file is named by its chain (the D key's hash, 8 bytes) and its first entry's number;
/// an operator may move old ones away.
/// </summary>
internal sealed class AuditFolder(string path, AuditSpace space)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private const int ChainDigits = 16;

    // The warning comes again each time that half of what was left is gone.
    private long _told = long.MaxValue;

    /// <summary>How long files and log get.</summary>
    public AuditSpace Space => space;

    /// <summary>Makes the folder where needed.</summary>
    public void Make() => Directory.CreateDirectory(path, OwnerOnly);

    /// <summary>The file that begins with an entry.</summary>
    public string FileOf(CertificateKey chain, ulong first) =>
        Path.Combine(path, $"{chain.Fingerprint[..ChainDigits]}-{first.ToString("D20", CultureInfo.InvariantCulture)}.log");

    /// <summary>The numbers with which a chain's files begin, ascending.</summary>
    public List<ulong> Firsts(CertificateKey chain)
    {
        if (!Directory.Exists(path))
            return [];
        var prefix = chain.Fingerprint[..ChainDigits] + "-";
        var firsts = new List<ulong>();
        foreach (var file in Directory.EnumerateFiles(path, prefix + "*.log"))
        {
            if (
                ulong.TryParse(
                    Path.GetFileNameWithoutExtension(file).AsSpan(prefix.Length),
                    NumberStyles.None,
                    CultureInfo.InvariantCulture,
                    out var first
                )
            )
                firsts.Add(first);
        }

        firsts.Sort();
        return firsts;
    }

    /// <summary>Says it long before the volume is full: an enclave that can't write its log answers nothing.</summary>
    public void WatchRoom()
    {
        var (free, total) = space.Measure(path);
        if (!HostFacts.IsLow(free, total) || free > _told / 2)
            return;
        _told = free;
        space.Warn(
            $"warning: the store's volume has {free >> 20} MiB left of {total >> 20}: make it larger, or let the log's old files go (--audit-limit)"
        );
    }

    /// <summary>Makes a file's name durable.</summary>
    public void Sync() => DurableFile.SyncDirectory(path);
}
