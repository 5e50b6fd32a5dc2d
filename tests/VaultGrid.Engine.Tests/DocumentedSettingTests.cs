using System.Reflection;
using System.Text.RegularExpressions;
using VaultGrid.Chain;
using VaultGrid.Grains;
using VaultGrid.Platform;

namespace VaultGrid.Engine.Tests;

/// <summary>A setting that no page names is one that nobody finds.</summary>
public sealed class DocumentedSettingTests
{
    [Fact]
    public void Every_setting_is_on_a_page_that_names_its_section()
    {
        var pages = Directory
            .GetFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories)
            .Concat(
                Directory.GetDirectories(Repository.PathOf("src", "sdk")).SelectMany(package => Directory.GetFiles(package, "README.md"))
            )
            .Select(page => WordsInCode(File.ReadAllText(page)))
            .ToList();
        var settings = Sections().SelectMany(section => Settings(section.Name, section.Type)).ToList();

        var unnamed = settings.Where(setting => !pages.Exists(words => words.IsSupersetOf(setting.Split(':').TakeLast(2)))).ToList();

        Assert.Contains("VaultGrid:Relay:Remotes:Channel:Life", settings);
        Assert.True(unnamed.Count == 0, $"no page names {string.Join(", ", unnamed)}");
    }

    // Options say where they are bound by a constant, except those of libraries that know nothing of configuration.
    private static IEnumerable<(string Name, Type Type)> Sections() =>
        Directory
            .GetFiles(AppContext.BaseDirectory, "vaultgrid*.dll", new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive })
            .SelectMany(file => Assembly.LoadFrom(file).GetTypes())
            .Where(type => type.GetField("Section")?.IsLiteral == true)
            .Select(type => ((string)type.GetField("Section")!.GetRawConstantValue()!, type))
            .Concat([
                ("VaultGrid:Grains", typeof(GridGrainOptions)),
                ("VaultGrid:Chains", typeof(ChainSettings)),
                ("platform", typeof(PlatformSettings)),
            ]);

    private static IEnumerable<string> Settings(string name, Type type)
    {
        var item = type.GetElementType() ?? type.GenericTypeArguments.LastOrDefault() ?? type;
        if (!item.IsClass || !item.FullName!.StartsWith("VaultGrid.", StringComparison.Ordinal))
            return [name];
        return item.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property =>
                property.CanWrite
                || item.GetField($"<{property.Name}>k__BackingField", BindingFlags.NonPublic | BindingFlags.Instance) is not null
            )
            .SelectMany(property => Settings($"{name}:{property.Name}", property.PropertyType));
    }

    private static HashSet<string> WordsInCode(string page) =>
        new(
            Regex
                .Matches(page, "```.*?```|`[^`\n]+`", RegexOptions.Singleline)
                .SelectMany(code => Regex.Matches(code.Value, @"\w+"))
                .Select(word => word.Value),
            StringComparer.OrdinalIgnoreCase
        );
}
