namespace VaultGrid.Tunnels;

/// <summary>The files in a party's directory: its owner's alone, whole or not at all, and there after a power cut.</summary>
public static class OwnFiles
{
    private const int TextLimit = 1 << 20;

    [Obsolete("Use DurableFile.CreateDirectory.")]
    public static void CreateDirectory(string path) => DurableFile.CreateDirectory(path);

    public static void Write(string path, string text) => Write(path, System.Text.Encoding.UTF8.GetBytes(text));

    /// <summary>Writes a <see cref="DurableFile"/>, and creates its directory if need be.</summary>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        DurableFile.Write(path, content);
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
