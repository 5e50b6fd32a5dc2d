using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>A participant's own directory: their key, and all that they have verified. Nobody else writes to it.</summary>
internal sealed class OwnDirectory(string path)
{
    /// <summary>The operator's directory with all that <c>grid rebuild</c> needs.</summary>
    public const string Kit = "recovery";

    public string Path { get; } = System.IO.Path.GetFullPath(path);

    public string Bundle => this["authorities.pem"];

    public string Pins => this["pins.json"];

    /// <summary>The participant's copy of the administrators' policy in force.</summary>
    public string Admins => this["admins.json"];

    public string Authorities => this["ca"];

    public string this[string name] => System.IO.Path.Combine(Path, name);

    /// <summary>Makes a directory for a file, and gives the file's path.</summary>
    public string Prepared(string name)
    {
        DurableFile.CreateDirectory(System.IO.Path.GetDirectoryName(this[name])!);
        return this[name];
    }

    /// <summary>The newest value that a participant has noted under a name; null if there is none.</summary>
    public string? Noted(Participant who, string name) => Notes(who).FirstOrDefault(line => IsOf(line, name))?[(name.Length + 2)..];

    public void Note(Participant who, string name, string value)
    {
        var lines = Notes(who).Where(line => !IsOf(line, name)).Append($"{name}: {value}");
        DurableFile.Write(Prepared(NotesOf(who)), string.Concat(lines.Select(line => $"{line}\n")));
    }

    private static bool IsOf(string line, string name) => line.StartsWith($"{name}: ", StringComparison.Ordinal);

    private static string NotesOf(Participant who) => $"{who.Stem}.verified";

    private string[] Notes(Participant who) =>
        File.Exists(this[NotesOf(who)])
            ? InputFile.Text(this[NotesOf(who)]).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            : [];
}
