using System.Text.RegularExpressions;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Guides;

/// <summary>
/// Compares what the folder holds with what its owner told by another way. The value is typed, and is never shown for a mere yes. A key's
/// is asked for in every sitting: one that was right in an earlier ceremony may since have been stolen.
/// </summary>
internal sealed partial class Comparison(Turn turn, Dictionary<string, string> matched)
{
    // 128 bits: whoever swaps a file has to match a value that somebody else chose.
    private const int Digits = 32;

    /// <summary>Compares a device key together with the others of its host. False where the key has to be typed by itself.</summary>
    public Func<NodeId, Hash256, bool>? WithItsHost { get; set; }

    /// <summary>The newest device key of a node in lines of enclaves' logs; null if there is none.</summary>
    public static Hash256? DeviceKeyIn(string lines, NodeId node) =>
        Hash256.TryParse(LastValue(lines, LeadOf(node))?.Trim(), out var key) ? key : null;

    /// <summary>The fingerprint of some values, in groups that people can read aloud.</summary>
    public static string FingerprintOf(params IEnumerable<ReadOnlyMemory<byte>> parts)
    {
        var writer = new WireWriter();
        foreach (var part in parts)
            writer.Hash(Hash256.Sha256(part.Span));
        var digits = Plain(Hash256.Of("guide-fingerprint", writer.ToArray()).ToString())[..Digits];
        return string.Join(' ', digits.Chunk(4).Select(group => new string(group)));
    }

    /// <summary>Ends the command unless the participant was told this fingerprint.</summary>
    public void Fingerprint(string of, string expected, Participant teller) =>
        Compare($"fingerprint of {of}", expected, $"as {teller} reads it to you", $"fingerprint of {Regex.Escape(of)}:");

    /// <summary>The same for the grid's, which is typed once. No other ceremony has the same.</summary>
    public void Grid(Charter charter)
    {
        const string note = $"fingerprint of {Charter.Name}";
        var isNoted = turn.Home.Noted(turn.Me!, note) == charter.Fingerprint;
        if (isNoted && FromFile($"{note}:") is null)
            return;

        // A run beside this sitting may have noted a newer one.
        _ = matched.Remove(note);
        Fingerprint(Charter.Name, charter.Fingerprint, Participant.Officer);
        if (!isNoted)
            turn.Home.Note(turn.Me!, note, charter.Fingerprint);
    }

    /// <summary>Ends the command unless the node's own host has shown this key.</summary>
    public void DeviceKey(NodeId node, Hash256 expected)
    {
        if (FromFile(LeadOf(node)) is null && WithItsHost?.Invoke(node, expected) is true)
            return;
        Compare($"device key of node {node}", expected.ToString(), "from the newest line in the enclave's log on its host", LeadOf(node));
    }

    /// <summary>True where this is the last fingerprint of it that the participant was told in this sitting.</summary>
    public bool HasMatched(string of, string fingerprint) => matched.GetValueOrDefault($"fingerprint of {of}") == fingerprint;

    private static string LeadOf(NodeId node) => $"node {node} has the device key";

    private static string Plain(string text) => Padding().Replace(text.ToLowerInvariant(), "");

    private void Compare(string what, string expected, string source, string lead)
    {
        // Only the newest word counts: else the folder could go back to what its owner has corrected.
        var written = FromFile(lead);
        if (written is null && matched.GetValueOrDefault(what) == expected)
            return;
        var told = Plain(written ?? Typed(what, source));
        if (told.Length < Digits)
            throw CommandEndedException.Usage($"the {what} takes at least {Digits} digits, and {told.Length} were given");
        if (!Plain(expected).StartsWith(told, StringComparison.Ordinal))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.GridUnverified.Name(),
                $"the {what} that you were told doesn't match the folder",
                $"take it again, {source}; if it is the same, somebody has changed the folder or poses as its owner: stop"
            );
        matched[what] = expected;
    }

    // The file has lines as their owners' programs printed them. The last counts: a node that was replaced has two.
    private string? FromFile(string lead)
    {
        var path = turn.Run.Get(turn.Options.Told) ?? Environment.GetEnvironmentVariable(GuideOptions.ToldVariable);
        if (string.IsNullOrEmpty(path))
            return null;
        if (turn.Folder.Contains(path))
            throw CommandEndedException.Usage(
                $"{path} is in the folder that it is to check",
                "get it by another way, and keep it elsewhere"
            );
        return LastValue(InputFile.Text(path), lead);
    }

    private static string? LastValue(string text, string lead)
    {
        var lines = Regex.Matches(text, $@"\b{lead}((?: *0x)?[0-9a-f :-]+)", RegexOptions.IgnoreCase);
        return lines.Count > 0 ? lines[^1].Groups[1].Value : null;
    }

    private string Typed(string what, string source)
    {
        if (Console.IsInputRedirected)
            throw CommandEndedException.Usage(
                $"the {what} is needed, {source}",
                "type it on a terminal, or give --told FILE with its line"
            );
        Console.Error.Write($"{what}, {source}: ");
        var typed = Console.ReadLine() ?? "";
        turn.Run.Cancellation.ThrowIfCancellationRequested();
        return typed;
    }

    [GeneratedRegex(@"^\s*0x|[\s:-]")]
    private static partial Regex Padding();
}
