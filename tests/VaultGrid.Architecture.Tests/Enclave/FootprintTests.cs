namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>No type or library comes to run beside the keys without a line in the diff (Enclave/README.md, "Footprint").</summary>
public sealed class FootprintTests
{
    [Fact]
    public void Footprint_lists_what_the_enclaves_entry_point_reaches()
    {
        using var enclave = new EnclaveProgram();
        var code = new ReachableCode(enclave.Module.EntryPoint);

        var native = from method in code.Methods where method.HasPInvokeInfo select $"native: {method.PInvokeInfo.Module.Name}";
        var managed = from assembly in code.Assemblies select $"managed: {assembly}";
        var types =
            from type in code.Types
            from file in enclave.FilesOf(type)
            where !file.IsObsolete // Unreached members of a reached type. UnreachedTypeTests fails if the whole type is there.
            select $"{file.Project["VaultGrid.".Length..]}/{file.Folder}: {EnclaveProgram.NameOf(type)}";

        Recorded.Equals($"{EnclaveProgram.Folder}/footprint.txt", "footprint", [.. Sorted(native), .. Sorted(managed), .. Sorted(types)]);
    }

    private static IEnumerable<string> Sorted(IEnumerable<string> lines) => lines.Distinct().Order(StringComparer.Ordinal);
}
