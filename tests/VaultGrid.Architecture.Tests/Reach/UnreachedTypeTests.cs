using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests.Reach;

/// <summary>A reader may skip the Obsolete folders (src/README.md, "Code that nothing runs").</summary>
[Long]
public sealed class UnreachedTypeTests
{
    private const string ListFile = "tests/VaultGrid.Architecture.Tests/Reach/unreached-types.txt";

    private static readonly List<LibraryType> Types = LibraryType.ReadAll();

    private static IEnumerable<string> Unreached => Types.Where(type => !type.IsReached).Select(type => type.ToString());

    private static IEnumerable<string> Listed => File.ReadLines(Repository.PathOf(ListFile)).Where(line => !line.StartsWith('#'));

    [Fact]
    public void No_further_type_is_unreached() =>
        AssertNone(Unreached.Except(Listed), "No program and no SDK member reaches these. Delete them, or move them to their users");

    [Fact]
    public void The_list_has_only_unreached_types() => AssertNone(Listed.Except(Unreached), $"Take these off {ListFile}");

    [Fact]
    public void Unreached_types_are_in_an_Obsolete_folder() =>
        AssertNone(Types.Where(type => !type.IsReached && !type.IsSetAside), "These are unreached, but stand among code that runs");

    [Fact]
    public void Nothing_reaches_a_type_of_an_Obsolete_folder() =>
        AssertNone(Types.Where(type => type.IsReached && type.IsSetAside), "Stop using these, or move them out of Obsolete");

    [Fact]
    public void No_specification_names_an_unreached_type()
    {
        // A name that a reached type has too means that type.
        var names = Types.GroupBy(type => type.Name).Where(same => !same.Any(type => type.IsReached)).Select(same => same.Key).ToList();
        var citations =
            from page in TrackedFiles.Matching("*SPEC.md", "SECURITY.md", "docs/start/security.md", "docs/security/*.md")
            from name in Regex.Split(File.ReadAllText(Repository.PathOf(page)), @"\W+").Intersect(names)
            select $"{page} → {name}";
        AssertNone(citations, "Cite the code that runs");
    }

    private static void AssertNone(IEnumerable<object> faults, string advice)
    {
        var lines = string.Join('\n', faults);
        Assert.True(lines is "", $"{advice}:\n{lines}");
    }
}
