using System.Security.Cryptography;

namespace VaultGrid.Channels;

/// <summary>
/// A channel as a directory: <c>requests/</c> and <c>answers/</c>, one file for each message, named by its subject. Both sides may have the
/// directory mounted, or files are carried between two of them by whatever means. Files appear whole; nothing that stands in one is
/// believed.
/// </summary>
public sealed class ChannelDirectory
{
    /// <summary>The most requests that may lie there; who sends more is told to wait.</summary>
    public const int MostFiles = 4096;

    private const string Extension = ".vgm";
    private const string Partial = ".partial";

    // The clocks of two relays may differ, and who comes just in time still finds the answer.
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(5);

    private readonly string _requests;
    private readonly string _answers;

    /// <summary>Opens the directory; makes it where it isn't there.</summary>
    public ChannelDirectory(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        (Path, _requests, _answers) = (path, System.IO.Path.Combine(path, "requests"), System.IO.Path.Combine(path, "answers"));
        Directory.CreateDirectory(_requests);
        Directory.CreateDirectory(_answers);
    }

    /// <summary>Where it is.</summary>
    public string Path { get; }

    /// <summary>The subjects of the requests that lie there, the oldest first.</summary>
    public IReadOnlyList<Hash256> Requests => [.. List(_requests).Select(file => file.Subject)];

    /// <summary>The subjects of the answers that lie there, the oldest first.</summary>
    public IReadOnlyList<Hash256> Answers => [.. List(_answers).Select(file => file.Subject)];

    /// <summary>True where one more request may lie there.</summary>
    public bool HasRoom => Directory.EnumerateFiles(_requests, "*" + Extension).Take(MostFiles).Count() < MostFiles;

    /// <summary>Puts a message where it belongs, in place of an older one about the same subject.</summary>
    public void Put(Hash256 subject, ChannelMessage message)
    {
        ArgumentNullException.ThrowIfNull(message);
        WriteWhole(File(message.IsAnswer ? _answers : _requests, subject), message.ToBytes());
    }

    /// <summary>Reads a request; null where there is none.</summary>
    public Outcome<ChannelMessage>? Request(Hash256 subject) => Read(File(_requests, subject));

    /// <summary>Reads an answer; null where there is none.</summary>
    public Outcome<ChannelMessage>? Answer(Hash256 subject) => Read(File(_answers, subject));

    /// <summary>Removes the request.</summary>
    public void DropRequest(Hash256 subject) => System.IO.File.Delete(File(_requests, subject));

    /// <summary>Removes the answer.</summary>
    public void DropAnswer(Hash256 subject) => System.IO.File.Delete(File(_answers, subject));

    /// <summary>
    /// Removes what has run out: requests that nobody may carry out any more, with their answers, and whatever else lies there longer than
    /// any message lives.
    /// </summary>
    /// <returns>The requests that ran out, and until when they could be carried out.</returns>
    public IReadOnlyList<(Hash256 Subject, DateTimeOffset Expired)> DropExpired(DateTimeOffset now)
    {
        var gone = new List<(Hash256 Subject, DateTimeOffset Expired)>();
        foreach (var (subject, _) in List(_requests))
        {
            if (
                Request(subject) is not { } outcome
                || !outcome.Then(message => ChannelRequest.Parse(message.Content.Span)).Is(out var request, out _)
            )
                continue;
            if (now - request.Expires <= Grace)
                continue;
            DropRequest(subject);
            DropAnswer(subject);
            gone.Add((subject, request.Expires));
        }

        foreach (var file in new[] { _requests, _answers }.SelectMany(directory => new DirectoryInfo(directory).EnumerateFiles()))
        {
            var isOurs = file.Name.EndsWith(Extension, StringComparison.Ordinal) || file.Name.EndsWith(Partial, StringComparison.Ordinal);
            if (isOurs && now.UtcDateTime - file.LastWriteTimeUtc > ChannelRequest.LongestLife + Grace)
                file.Delete();
        }

        return gone;
    }

    /// <summary>
    /// Requests that lie there, the oldest first, each with when it and its answer were written: while those stay, nothing is new about it.
    /// </summary>
    internal IReadOnlyList<(Hash256 Subject, (DateTime Request, DateTime Answer) Written)> Marks()
    {
        var answers = List(_answers).ToDictionary(file => file.Subject, file => file.Written);
        return [.. List(_requests).Select(file => (file.Subject, (file.Written, answers.GetValueOrDefault(file.Subject))))];
    }

    /// <summary>Writes a file that appears whole or not at all.</summary>
    internal static void WriteWhole(string file, byte[] bytes)
    {
        var partial = $"{file}.{RandomNumberGenerator.GetHexString(16, lowercase: true)}{Partial}";
        try
        {
            System.IO.File.WriteAllBytes(partial, bytes);
            System.IO.File.Move(partial, file, overwrite: true);
        }
        catch (IOException)
        {
            System.IO.File.Delete(partial);
            throw;
        }
    }

    private static string File(string directory, Hash256 subject) => System.IO.Path.Combine(directory, subject.ToString()[2..] + Extension);

    private static IReadOnlyList<(Hash256 Subject, DateTime Written)> List(string directory) =>
        [
            .. new DirectoryInfo(directory)
                .EnumerateFiles("*" + Extension)
                .Select(file =>
                    (
                        IsNamed: Hash256.TryParse("0x" + System.IO.Path.GetFileNameWithoutExtension(file.Name), out var subject),
                        subject,
                        file.LastWriteTimeUtc
                    )
                )
                .Where(file => file.IsNamed)
                .Select(file => (file.subject, file.LastWriteTimeUtc))
                .OrderBy(file => file.LastWriteTimeUtc),
        ];

    // Never more than a message can have, whatever lies there. A link leads elsewhere, and at a pipe one waits for ever.
    private static Outcome<ChannelMessage>? Read(string file)
    {
        var lying = new FileInfo(file);
        if (lying.LinkTarget is not null || lying is { Exists: true, Length: 0 })
            return new Refusal(RefusalCode.InputMalformed, $"{lying.Name} is no message");
        try
        {
            using var stream = System.IO.File.OpenRead(file);
            if (stream.Length > ChannelMessage.Limit)
                return new Refusal(
                    RefusalCode.InputTooLarge,
                    $"{System.IO.Path.GetFileName(file)} has more than {ChannelMessage.Limit} bytes"
                );
            var bytes = new byte[stream.Length];
            stream.ReadExactly(bytes);
            return ChannelMessage.Parse(bytes);
        }
        catch (EndOfStreamException)
        {
            return new Refusal(RefusalCode.InputMalformed, $"{System.IO.Path.GetFileName(file)} became shorter while it was read");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // It isn't there, or not now.
            return null;
        }
    }
}
