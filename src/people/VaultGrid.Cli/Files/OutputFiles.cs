namespace VaultGrid.Cli.Files;

/// <summary>
/// The files that a command leaves: checked before anything is done, written when everything is known, never over another file.
/// </summary>
internal sealed class OutputFiles
{
    private readonly List<(string Path, byte[] Bytes)> _files = [];

    public static bool IsStandardOutput(string path) => path is "-" or "/dev/stdout" or "/dev/fd/1" or "/proc/self/fd/1";

    /// <summary>
    /// True for what isn't a file of its own: standard output, devices, and a shell's pipes. Files in <c>/dev/shm</c> are files.
    /// </summary>
    public static bool IsStream(string path) =>
        IsStandardOutput(path) || Path.GetDirectoryName(path) is "/dev" or "/dev/fd" or "/proc/self/fd";

    /// <summary>Standard output is not opened anew: a file that it appends to would be written from its start.</summary>
    public static Stream OpenStream(string path) =>
        IsStandardOutput(path)
            ? Console.OpenStandardOutput()
            : new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);

    /// <summary>Ends the command if the file is there or can't come to be.</summary>
    public static string Check(string path)
    {
        if (IsStream(path))
            return path;
        if (path.Length == 0)
            throw CommandEndedException.Usage("a file's name is empty");
        if (Path.Exists(path))
            throw CommandEndedException.Usage($"{path} exists already", "choose another name or remove the file: nothing is overwritten");
        var directory = Path.GetDirectoryName(Path.GetFullPath(path))!;
        return Directory.Exists(directory) ? path : throw CommandEndedException.Usage($"there is no directory {directory}");
    }

    public OutputFiles Add(string path, ReadOnlySpan<byte> bytes)
    {
        if (!IsStream(path) && _files.Exists(file => Path.GetFullPath(file.Path) == Path.GetFullPath(path)))
            throw CommandEndedException.Usage($"{path} is named for two files");
        _files.Add((Check(path), bytes.ToArray()));
        return this;
    }

    public OutputFiles Add(string path, string text) => Add(path, System.Text.Encoding.UTF8.GetBytes(text));

    /// <summary>For a command that may be repeated: a file that already holds these very bytes is left as it is.</summary>
    public OutputFiles AddUnlessWritten(string path, ReadOnlySpan<byte> bytes) =>
        !IsStream(path)
        && new FileInfo(path) is { Exists: true } file
        && file.Length == bytes.Length
        && bytes.SequenceEqual(File.ReadAllBytes(path))
            ? this
            : Add(path, bytes);

    /// <summary>Writes all or none; streams last, since nothing is taken back from them.</summary>
    public void Write()
    {
        var written = new List<string>();
        try
        {
            foreach (var (path, bytes) in _files.Where(file => !IsStream(file.Path)))
            {
                DurableFile.Write(path, bytes);
                written.Add(path);
            }

            foreach (var (path, bytes) in _files.Where(file => IsStream(file.Path)))
            {
                using var stream = OpenStream(path);
                stream.Write(bytes);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            written.ForEach(File.Delete);
            throw;
        }
    }
}
