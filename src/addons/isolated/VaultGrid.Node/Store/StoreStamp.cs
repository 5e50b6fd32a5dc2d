using VaultGrid.Enclave.Native;

namespace VaultGrid.Node;

/// <summary>
/// Tells a store from its copy. Each commit makes an empty file, and the store remembers what the kernel gave that file and no program that
/// copies can set: its inode and its change time.
/// </summary>
/// <remarks>Two names take turns, so that a power cut leaves the stamp of the store that counts.</remarks>
internal readonly record struct StoreStamp(bool IsSecond, Hash256 Identity) : IWired<StoreStamp>
{
    // linux/stat.h; struct statx is the same on every architecture.
    private const int CurrentDirectory = -100,
        StatxSize = 256,
        InodeAt = 32,
        ChangeTimeAt = 96,
        TimeSize = 12;
    private const uint InodeAndChangeTime = 0x100 | 0x80;

    public static StoreStamp Read(ref WireReader reader) => new(reader.Flag(), reader.Hash());

    public void Write(WireWriter writer) => writer.Flag(IsSecond).Hash(Identity);

    /// <summary>False in a copy. A store of format 1 has no stamp, and passes.</summary>
    public bool IsIn(string folder) => Identity == default || IdentityOf(PathIn(folder)) == Identity;

    /// <summary>Makes the next stamp. Writing the store makes its name durable.</summary>
    public StoreStamp Renew(string folder)
    {
        var next = new StoreStamp(!IsSecond, default);
        next.Delete(folder);
        using (var file = File.OpenHandle(next.PathIn(folder), FileMode.CreateNew, FileAccess.Write))
            RandomAccess.FlushToDisk(file);
        return next with { Identity = IdentityOf(next.PathIn(folder)) ?? throw new IOException($"statx of {next.PathIn(folder)} failed") };
    }

    public void Delete(string folder) => File.Delete(PathIn(folder));

    private static Hash256? IdentityOf(string path)
    {
        var status = new byte[StatxSize];
        return Posix.Statx(CurrentDirectory, path, 0, InodeAndChangeTime, status) == 0
            ? Hash256.Of("remote-stamp", [.. status.AsSpan(InodeAt, sizeof(ulong)), .. status.AsSpan(ChangeTimeAt, TimeSize)])
            : null;
    }

    private string PathIn(string folder) => Path.Combine(folder, IsSecond ? "stamp.b" : "stamp.a");
}
