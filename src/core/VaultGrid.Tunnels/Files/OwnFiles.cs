using VaultGrid.Ceremony.Files;

namespace VaultGrid.Tunnels;

/// <summary>The files in a party's directory: its owner's alone, whole or not at all, and there after a power cut.</summary>
public static class OwnFiles
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const int TextLimit = 1 << 20;

    public static void CreateDirectory(string path) =>
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(path)
            : Directory.CreateDirectory(path, ReadWrite | UnixFileMode.UserExecute);

    public static void Write(string path, string text) => Write(path, System.Text.Encoding.UTF8.GetBytes(text));

    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        var (directory, partial) = (Path.GetDirectoryName(Path.GetFullPath(path))!, $"{path}.{Environment.ProcessId}.partial");
        CreateDirectory(directory);
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = ReadWrite;
        using (var file = new FileStream(partial, options))
        {
            file.Write(content);
            file.Flush(flushToDisk: true);
        }

        File.Move(partial, path, overwrite: true);
        if (OperatingSystem.IsLinux())
            DirectorySync.Flush(directory);
    }

    /// <summary>Reads a card as an editor or a shell may have saved it; a refusal names the file.</summary>
    public static Outcome<T> ReadCard<T>(string path)
        where T : Card
    {
        if (new FileInfo(path).Length > TextLimit)
            return new Refusal(RefusalCode.InputTooLarge, $"{path} is too large to be a card");
        return Card.FromText<T>(SavedText.Read(File.ReadAllBytes(path))).Is(out var card, out var refusal)
            ? card
            : refusal with
            {
                Detail = $"{path}: {refusal.Detail}",
            };
    }
}
