using VaultGrid.Crypto;

namespace VaultGrid.Ceremony.Files;

/// <summary>The former name of <see cref="DurableFile"/>, until its last callers have moved.</summary>
public static class AtomicFile
{
    public static void Write(string path, string text) => DurableFile.Write(path, text);

    public static void CreateDirectory(string path) => DurableFile.CreateDirectory(path);
}
