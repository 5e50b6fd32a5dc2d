using Mono.Cecil;
using VaultGrid.Architecture.Tests.Enclave;

namespace VaultGrid.Architecture.Tests.Reach;

/// <summary>An outermost type of a library below src.</summary>
/// <param name="Project">The library.</param>
/// <param name="Name">The type's name in the source.</param>
/// <param name="IsReached">A program or a member of the SDK may use it.</param>
/// <param name="IsSetAside">Only files in the library's Obsolete folder declare it.</param>
internal sealed record LibraryType(string Project, string Name, bool IsReached, bool IsSetAside)
{
    public static List<LibraryType> ReadAll()
    {
        using var product = new ProductAssemblies();
        var reached = new ReachableCode(Roots.Of(product.Modules)).Types.Select(EnclaveProgram.Outermost).ToHashSet();
        return
        [
            .. from library in product.Modules
            where !Roots.IsHosted(library)
            let project = library.Assembly.Name.Name
            let declarations = SourceFile.ByDeclaredType(project)
            from type in library.Types
            let name = EnclaveProgram.NameOf(type)
            let files = declarations[$"{type.Namespace}.{name}"]
            where files.Any() && !HasOnlyConstants(type)
            select new LibraryType(project, name, reached.Contains(type), files.All(file => file.IsObsolete)),
        ];
    }

    public override string ToString() => $"{Project}: {Name}";

    // The compiler puts a constant's value in place of its name, so the call graph can't tell who uses such a type.
    private static bool HasOnlyConstants(TypeDefinition type) => !type.HasMethods && !type.IsInterface;
}
