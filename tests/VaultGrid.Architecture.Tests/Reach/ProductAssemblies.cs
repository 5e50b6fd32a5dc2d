using System.Xml.Linq;
using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Reach;

/// <summary>What the projects below src built.</summary>
internal sealed class ProductAssemblies : DefaultAssemblyResolver
{
    public ProductAssemblies()
    {
        foreach (var file in Directory.GetFiles(Repository.PathOf("src"), "*.csproj", SearchOption.AllDirectories))
        {
            var project = Path.GetFileNameWithoutExtension(file);
            var name = XDocument.Load(file).Descendants("AssemblyName").SingleOrDefault()?.Value ?? project;
            var assembly = AssemblyDefinition.ReadAssembly(BuiltFiles.PathOf(project, $"{name}.dll"), new() { AssemblyResolver = this });
            RegisterAssembly(assembly);
            Modules.Add(assembly.MainModule);
        }
    }

    public List<ModuleDefinition> Modules { get; } = [];

    /// <summary>A module's types, without the serializers that Orleans generates for every message, used or not.</summary>
    public static IEnumerable<TypeDefinition> TypesOf(ModuleDefinition module) =>
        module.GetTypes().Where(type => !type.FullName.StartsWith("OrleansCodeGen.", StringComparison.Ordinal));
}
