using System.Text;

namespace VaultGrid.Cli.Files;

/// <summary>
/// The documents that a request is approved under or replaces, one on each line, beside it as <c>request.in-force</c>. With them an
/// approver without a grid sees names and differences. The request names each by hash, so a wrong or missing file only shows less.
/// </summary>
internal static class InForceFile
{
    private const int Limit = 1024 * 1024;

    public static IReadOnlyList<ReadOnlyMemory<byte>> Read(string requestPath)
    {
        var path = PathOf(requestPath);
        if (OutputFiles.IsStream(requestPath) || !File.Exists(path))
            return [];
        var lines = SavedText.Read(InputFile.Bytes(path, Limit)).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        return [.. lines.Select(line => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(line))];
    }

    /// <summary>Replaces the file that an earlier request of this name has left: scripts that reuse a name don't know of it.</summary>
    public static void Write(Invocation run, string requestPath, IReadOnlyList<ReadOnlyMemory<byte>> documents)
    {
        var path = PathOf(requestPath);
        if (documents.Count == 0 || OutputFiles.IsStream(requestPath) || path == requestPath)
            return;
        try
        {
            DurableFile.Write(path, string.Concat(documents.Select(document => Encoding.UTF8.GetString(document.Span) + "\n")));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            run.Screen.Progress(
                $"note: {path} was not written, so approvers without a grid see no names or differences: {failure.Message}"
            );
        }
    }

    private static string PathOf(string requestPath) => Path.ChangeExtension(requestPath, ".in-force");
}
