using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>A C# file of a project.</summary>
/// <param name="Project">The project's name.</param>
/// <param name="Name">The path inside the project.</param>
/// <param name="Code">The text without its lines of comment.</param>
internal sealed partial record SourceFile(string Project, string Name, string Code)
{
    /// <summary>The folder directly below the project; empty for a file beside the project's file.</summary>
    public string Folder => Name.Split('/') is [var folder, _, ..] ? folder : "";

    /// <summary>True for code that nothing runs (src/README.md, "Code that nothing runs").</summary>
    public bool IsObsolete => Folder is "Obsolete";

    public static IEnumerable<SourceFile> Of(string project)
    {
        var root = Directory.GetDirectories(Repository.PathOf("src"), project, SearchOption.AllDirectories).Single();
        return from path in Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories)
            select new SourceFile(project, Path.GetRelativePath(root, path), Comment().Replace(File.ReadAllText(path), ""));
    }

    /// <summary>A project's files, by the full names of the outermost types that they declare.</summary>
    public static ILookup<string, SourceFile> ByDeclaredType(string project) =>
        (
            from file in Of(project)
            let space = Namespace().Match(file.Code).Groups[1].Value
            from Match type in Declaration().Matches(file.Code)
            select (Type: $"{space}.{type.Groups[1].Value}", File: file)
        ).ToLookup(each => each.Type, each => each.File);

    [GeneratedRegex(@"^ *//.*", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"^namespace (.+);", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"^(?:\w+ )*(?:class|struct|record|interface|enum|delegate .+?) (\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();
}
