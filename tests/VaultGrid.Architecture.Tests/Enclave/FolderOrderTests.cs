using System.Text.RegularExpressions;
using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>The enclave can be read from the bottom up. The order is that of the table in Enclave/README.md, "Folders".</summary>
public sealed partial class FolderOrderTests
{
    private static readonly List<string> Order =
    [
        .. Row().Matches(File.ReadAllText(Repository.PathOf(EnclaveProgram.Folder, "README.md"))).Select(row => row.Groups[1].Value),
    ];

    [Fact]
    public void Readme_lists_each_folder_once_and_only_the_entry_point_is_outside_them()
    {
        var files = SourceFile.Of(EnclaveProgram.Project).ToList();
        Assert.Equal(["Program.cs"], files.Where(file => file.Folder is "").Select(file => file.Name));
        Assert.Equal(files.Select(file => file.Folder).Except([""]).Order(StringComparer.Ordinal), Order.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void No_folder_uses_a_folder_above_it()
    {
        using var enclave = new EnclaveProgram();
        var upwards =
            from use in CompiledUses(enclave).Concat(UsesOfConstants(enclave))
            from declaring in enclave.FilesOf(use.Type)
            where Order.IndexOf(declaring.Folder) < Order.IndexOf(use.User.Folder)
            select $"{use.User.Name} uses {declaring.Name}";
        string[] faults = [.. upwards.Distinct()];
        Assert.True(faults.Length == 0, $"Move the shared part down, or pass it in from above:\n{string.Join('\n', faults)}");
    }

    private static IEnumerable<(SourceFile User, TypeDefinition Type)> CompiledUses(EnclaveProgram enclave) =>
        from user in enclave.Module.GetTypes()
        from used in Mentions.TypesIn(user).Where(used => used.Scope == enclave.Module).Distinct()
        from file in enclave.FilesOf(user)
        select (file, used.Resolve());

    // The compiler puts a constant's value in place of its name, so these uses are found in the source.
    private static IEnumerable<(SourceFile User, TypeDefinition Type)> UsesOfConstants(EnclaveProgram enclave)
    {
        var constants = enclave
            .Module.GetTypes()
            .SelectMany(type => type.Fields.Where(field => field.IsLiteral))
            .ToLookup(field => $"{field.DeclaringType.Name}.{field.Name}", field => field.DeclaringType);
        return from file in SourceFile.Of(EnclaveProgram.Project)
            from Match access in MemberAccess().Matches(file.Code)
            from type in constants[$"{access.Value}{access.Groups[1].Value}"]
            select (file, type);
    }

    [GeneratedRegex(@"^\| `(\w+)/` \|", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"\b\w+(?=(\.\w+))")]
    private static partial Regex MemberAccess();
}
