using System.Text.RegularExpressions;
using Mono.Cecil;
using VaultGrid.Architecture.Tests.Enclave;

namespace VaultGrid.Architecture.Tests;

/// <summary>The enclave and the grains can be read from the bottom up, in the order of the table "Folders" in their READMEs.</summary>
public sealed partial class FolderOrderTests
{
    private const string Grains = "VaultGrid.Grains";

    [Theory]
    [InlineData(EnclaveProgram.Project, "Program.cs")]
    [InlineData(Grains, "GrainServices.cs")]
    public void Readme_lists_each_folder_once_and_only_the_entry_point_is_outside_them(string project, string entryPoint)
    {
        var files = SourceFile.Of(project).ToList();
        Assert.Equal([entryPoint], files.Where(file => file.Folder is "").Select(file => file.Name));
        Assert.Equal(
            files.Select(file => file.Folder).Except([""]).Order(StringComparer.Ordinal),
            OrderOf(project).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData(EnclaveProgram.Project, "vaultgrid-enclave.dll")]
    [InlineData(Grains, "VaultGrid.Grains.dll")]
    public void No_folder_uses_a_folder_above_it(string project, string assembly)
    {
        using var module = ModuleDefinition.ReadModule(BuiltFiles.PathOf(project, assembly));
        var order = OrderOf(project);
        var declared = SourceFile.ByDeclaredType(project);
        var upwards =
            from use in CompiledUses(module, declared).Concat(UsesOfConstants(module, project))
            from declaring in EnclaveProgram.FilesOf(use.Type, declared)
            where order.IndexOf(declaring.Folder) < order.IndexOf(use.User.Folder)
            select $"{use.User.Name} uses {declaring.Name}";
        string[] faults = [.. upwards.Distinct()];
        Assert.True(faults.Length == 0, $"Move the shared part down, or pass it in from above:\n{string.Join('\n', faults)}");
    }

    // Grains' interfaces are in another assembly, which the order doesn't cover.
    [Fact]
    public void No_folder_below_the_wallet_calls_its_grains()
    {
        var order = OrderOf(Grains);
        var files = SourceFile.Of(Grains).ToList();
        var contracts =
            from file in files
            where
                file.Folder is "Wallets"
                || (file.Folder is "Bridges" && file.Code.Contains($"using {Grains}.Wallets;", StringComparison.Ordinal))
            from Match grain in GrainClass().Matches(file.Code)
            select $"I{grain.Groups[1].Value}";
        var names = contracts.ToHashSet();
        Assert.Superset(new HashSet<string> { "IWalletAccountGrain", "IWalletBridgeGrain" }, names);
        Assert.Empty(
            from file in files
            where order.IndexOf(file.Folder) > order.IndexOf("Wallets")
            from name in names
            where file.Code.Contains(name, StringComparison.Ordinal)
            select $"{file.Name} calls {name}"
        );
    }

    private static List<string> OrderOf(string project)
    {
        var readme = File.ReadAllText(Repository.PathOf(TrackedFiles.Matching($"src/*/{project}/README.md").Single()));
        var folders = readme.Split("\n## ").Single(section => section.StartsWith("Folders\n", StringComparison.Ordinal));
        return [.. Row().Matches(folders).Select(row => row.Groups[1].Value)];
    }

    private static IEnumerable<(SourceFile User, TypeDefinition Type)> CompiledUses(
        ModuleDefinition module,
        ILookup<string, SourceFile> declared
    ) =>
        from user in module.GetTypes()
        from file in EnclaveProgram.FilesOf(user, declared)
        from used in Mentions.TypesIn(user).Where(used => used.Scope == module).Distinct()
        select (file, used.Resolve());

    // The compiler puts a constant's value in place of its name, so these uses are found in the source.
    private static IEnumerable<(SourceFile User, TypeDefinition Type)> UsesOfConstants(ModuleDefinition module, string project)
    {
        var constants = module
            .GetTypes()
            .SelectMany(type => type.Fields.Where(field => field.IsLiteral))
            .ToLookup(field => $"{field.DeclaringType.Name}.{field.Name}", field => field.DeclaringType);
        return from file in SourceFile.Of(project)
            from Match access in MemberAccess().Matches(file.Code)
            from type in constants[$"{access.Value}{access.Groups[1].Value}"]
            select (file, type);
    }

    [GeneratedRegex(@"^\| `(\w+)/` \|", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"\b\w+(?=(\.\w+))")]
    private static partial Regex MemberAccess();

    [GeneratedRegex(@"\bclass (\w+Grain)\b")]
    private static partial Regex GrainClass();
}
