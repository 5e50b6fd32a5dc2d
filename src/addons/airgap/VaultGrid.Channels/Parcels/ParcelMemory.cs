namespace VaultGrid.Channels;

/// <summary>
/// The beginnings of the parcels that a channel has sent and taken, in its folder <c>carried</c>, each named by its hash. Losing them costs
/// pictures and nothing else.
/// </summary>
internal sealed class ParcelMemory(ChannelDirectory channel)
{
    public const int NameLength = 8;

    /// <summary>How many parcels one may build on: together they fill Deflate's window.</summary>
    public const int MostBases = 2;

    private const int Beginning = 16 << 10;
    private const int MostKept = 256;
    private const string CommonFile = "common";

    private readonly string _folder = Directory.CreateDirectory(Path.Combine(channel.Path, "carried")).FullName;

    /// <summary>
    /// The parcels that the other side has shown that it has: the one of ours that its last one built on, and that last one.
    /// </summary>
    public IReadOnlyList<byte[]> Common
    {
        get => [.. (Contents(CommonFile) ?? []).Chunk(NameLength).Take(MostBases).Where(name => Find(name) is not null)];
        set => ChannelDirectory.WriteWhole(Path.Combine(_folder, CommonFile), [.. value.SelectMany(name => name)]);
    }

    public byte[]? Find(byte[] name) =>
        Contents(Convert.ToHexStringLower(name)) is { } kept && PublicBytes.Equal(NameOf(kept), name) ? kept : null;

    /// <returns>Its name.</returns>
    public byte[] Keep(byte[] folded)
    {
        foreach (
            var old in new DirectoryInfo(_folder)
                .GetFiles()
                .Where(file => file.Name.Length == 2 * NameLength && file.Name.All(char.IsAsciiHexDigitLower))
                .OrderByDescending(file => file.LastWriteTimeUtc)
                .Skip(MostKept)
        )
            old.Delete();
        var kept = folded[..Math.Min(folded.Length, Beginning)];
        var name = NameOf(kept);
        ChannelDirectory.WriteWhole(Path.Combine(_folder, Convert.ToHexStringLower(name)), kept);
        return name;
    }

    private static byte[] NameOf(byte[] kept) => Hash256.Sha256(kept).ToArray()[..NameLength];

    // A link leads elsewhere, and at a pipe one waits for ever.
    private byte[]? Contents(string name) =>
        new FileInfo(Path.Combine(_folder, name)) is { Exists: true, LinkTarget: null, Length: > 0 and <= Beginning } file
            ? File.ReadAllBytes(file.FullName)
            : null;
}
