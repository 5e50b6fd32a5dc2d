using System.Text.RegularExpressions;
using VaultGrid.Architecture.Tests.Enclave;

namespace VaultGrid.Architecture.Tests;

/// <summary>An add-on's code is in src/addons and in the programs' Addons folders. The rest can be read without it.</summary>
public sealed class AddonTests
{
    private const string AddonsFolder = "Addons";

    private static readonly string Addons = Repository.PathOf("src", "addons");

    [Fact]
    public void Only_one_file_of_each_program_names_an_add_on()
    {
        var addons = ProjectsIn(Addons);
        var addonTypes = addons.SelectMany(SourceFile.ByDeclaredType).Select(type => type.Key).ToList();

        var naming = ProjectsIn(Repository.PathOf("src")).Except(addons).SelectMany(project => FilesNaming(addonTypes, project));

        Assert.Equal(["VaultGrid.Cli/CommandLine.cs", "VaultGrid.Relay/Hosting/RelayAddons.cs"], naming.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Each_add_on_says_what_its_attacker_gets() =>
        Assert.All(Directory.GetDirectories(Addons), addon =>
            Assert.Contains("## What an attacker gets", File.ReadLines(Path.Combine(addon, "README.md")))
        );

    [Theory]
    [InlineData("using VaultGrid.Platform;", true)]
    [InlineData("using static VaultGrid.Platform.Home;", true)]
    [InlineData("var home = Platform.Home.Open();", true)]
    [InlineData("var isGap = grid is ChannelRelay;", true)]
    [InlineData("using VaultGrid.Relay;", false)]
    [InlineData("var home = new Home(Platform.Linux);", false)]
    public void A_type_is_found_imported_qualified_or_in_the_programs_own_namespace(string code, bool isFound) =>
        Assert.Equal(isFound, MentionOf(["VaultGrid.Platform.Home", "VaultGrid.Relay.ChannelRelay"], "VaultGrid.Relay").IsMatch(code));

    private static string[] ProjectsIn(string folder) =>
        [.. Directory.GetFiles(folder, "*.csproj", SearchOption.AllDirectories).Select(path => Path.GetFileNameWithoutExtension(path))];

    private static IEnumerable<string> FilesNaming(IEnumerable<string> addonTypes, string project)
    {
        var ownTypes = from type in SourceFile.ByDeclaredType(project) where type.Any(file => file.Folder == AddonsFolder) select type.Key;
        var mention = MentionOf(addonTypes.Concat(ownTypes), project);
        return from file in SourceFile.Of(project)
            where file.Folder != AddonsFolder && mention.IsMatch(file.Code)
            select $"{project}/{file.Name}";
    }

    private static Regex MentionOf(IEnumerable<string> types, string ownNamespace)
    {
        var patterns =
            from type in types
            group LastWord(type) by type[..type.LastIndexOf('.')] into space
            let names = $"({string.Join('|', space)})"
            select space.Key == ownNamespace ? names : $@"using {space.Key}|{LastWord(space.Key)}\.{names}";
        return new Regex($@"\b({string.Join('|', patterns)})\b");
    }

    private static string LastWord(string name) => name[(name.LastIndexOf('.') + 1)..];
}
