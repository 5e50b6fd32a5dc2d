using System.Text.RegularExpressions;
using Mono.Cecil;
using VaultGrid.Architecture.Tests.Enclave;

namespace VaultGrid.Architecture.Tests;

/// <summary>Enclave, grains and wallet can be read from the bottom up, in the order of the table "Folders" in their READMEs.</summary>
public sealed partial class FolderOrderTests
{
    private const string Grains = "VaultGrid.Grains";
    private const string Wallet = "Wallets";

    // The list of a silo's chains opens each through the table of families.
    private static readonly string[] WalletExceptions = ["Chains/WalletChains.cs uses Families/ChainLinks.cs"];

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
        var faults = UpwardUses(UsesBetweenFiles(project, assembly), OrderOf(project));
        Assert.True(faults.Length == 0, Advice(faults));
    }

    [Fact]
    public void Wallet_readme_lists_each_folder_once_and_no_file_is_outside_them() =>
        Assert.Equal(
            SourceFile
                .Of(Grains)
                .Where(file => file.Folder is Wallet)
                .Select(file => WithinWallet(file).Folder)
                .Distinct()
                .Order(StringComparer.Ordinal),
            OrderOf($"{Grains}/{Wallet}").Order(StringComparer.Ordinal)
        );

    [Fact]
    public void No_wallet_folder_uses_a_folder_above_it()
    {
        var uses =
            from use in UsesBetweenFiles(Grains, $"{Grains}.dll")
            where use is { User.Folder: Wallet, Used.Folder: Wallet }
            select (WithinWallet(use.User), WithinWallet(use.Used));
        var upwards = UpwardUses(uses, OrderOf($"{Grains}/{Wallet}"));
        string[] faults = [.. upwards.Except(WalletExceptions)];
        Assert.True(faults.Length == 0, Advice(faults));
        Assert.Empty(WalletExceptions.Except(upwards));
    }

    [Fact]
    public void No_wallet_type_spans_two_folders() =>
        Assert.Empty(
            from parts in SourceFile.ByDeclaredType(Grains)
            where parts.Any(file => file.Folder is Wallet)
            where parts.DistinctBy(file => Path.GetDirectoryName(file.Name)).Skip(1).Any()
            select parts.Key
        );

    // Grains' interfaces are in another assembly, which the order doesn't cover.
    [Fact]
    public void No_folder_below_the_wallet_calls_its_grains()
    {
        var order = OrderOf(Grains);
        var files = SourceFile.Of(Grains).ToList();
        var contracts =
            from file in files
            where
                file.Folder is Wallet
                || (file.Folder is "Bridges" && file.Code.Contains($"using {Grains}.Wallets;", StringComparison.Ordinal))
            from Match grain in GrainClass().Matches(file.Code)
            select $"I{grain.Groups[1].Value}";
        var names = contracts.ToHashSet();
        Assert.Superset(new HashSet<string> { "IWalletAccountGrain", "IWalletBridgeGrain" }, names);
        Assert.Empty(
            from file in files
            where order.IndexOf(file.Folder) > order.IndexOf(Wallet)
            from name in names
            where file.Code.Contains(name, StringComparison.Ordinal)
            select $"{file.Name} calls {name}"
        );
    }

    private static SourceFile WithinWallet(SourceFile file) => file with { Name = file.Name[$"{Wallet}/".Length..] };

    private static string Advice(string[] faults) => $"Move the shared part down, or pass it in from above:\n{string.Join('\n', faults)}";

    private static string[] UpwardUses(IEnumerable<(SourceFile User, SourceFile Used)> uses, List<string> order) =>
        [
            .. uses.Where(use => order.IndexOf(use.Used.Folder) < order.IndexOf(use.User.Folder))
                .Select(use => $"{use.User.Name} uses {use.Used.Name}")
                .Distinct(),
        ];

    private static List<(SourceFile User, SourceFile Used)> UsesBetweenFiles(string project, string assembly)
    {
        using var module = ModuleDefinition.ReadModule(BuiltFiles.PathOf(project, assembly));
        var declared = SourceFile.ByDeclaredType(project);
        return
        [
            .. from use in CompiledUses(module, declared).Concat(UsesOfConstants(module, project))
            from declaring in EnclaveProgram.FilesOf(use.Type, declared)
            select (use.User, declaring),
        ];
    }

    private static List<string> OrderOf(string directory)
    {
        var readme = File.ReadAllText(Repository.PathOf(TrackedFiles.Matching($"src/*/{directory}/README.md").Single()));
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
