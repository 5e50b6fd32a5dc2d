using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>The enclave as it was built, with the source files of its types.</summary>
internal sealed class EnclaveProgram : IDisposable
{
    public const string Project = "VaultGrid.Enclave";
    public const string Folder = $"src/enclave/{Project}";

    private readonly DefaultAssemblyResolver _resolver = new();
    private readonly Dictionary<string, ILookup<string, SourceFile>> _declarations = [];

    public EnclaveProgram()
    {
        _resolver.AddSearchDirectory(BuiltFiles.PathOf(Project, ""));
        Module = _resolver.Resolve(new AssemblyNameReference("vaultgrid-enclave", null)).MainModule;
    }

    /// <summary>The enclave's own assembly.</summary>
    public ModuleDefinition Module { get; }

    /// <summary>True for a type of VaultGrid's assemblies.</summary>
    public static bool IsOurs(TypeReference type) => type.Scope.Name.StartsWith("VaultGrid", StringComparison.OrdinalIgnoreCase);

    public static TypeDefinition Outermost(TypeDefinition type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    /// <summary>The name in the source of a type, or of the type that it is nested in.</summary>
    public static string NameOf(TypeDefinition type) => Outermost(type).Name.Split('`')[0];

    /// <summary>The files that declare a type, or the type that it is nested in; none for what the compiler generated.</summary>
    public IEnumerable<SourceFile> FilesOf(TypeDefinition type)
    {
        var project = type.Module == Module ? Project : type.Module.Assembly.Name.Name;
        if (!_declarations.TryGetValue(project, out var declared))
            _declarations[project] = declared = SourceFile.ByDeclaredType(project);
        return FilesOf(type, declared);
    }

    /// <summary>The same among the declarations of any project.</summary>
    public static IEnumerable<SourceFile> FilesOf(TypeDefinition type, ILookup<string, SourceFile> declared)
    {
        var space = Outermost(type).Namespace;
        if (!space.StartsWith("VaultGrid", StringComparison.Ordinal) || NameOf(type).StartsWith('<'))
            return [];
        var files = declared[$"{space}.{NameOf(type)}"];
        Assert.True(files.Any(), $"No file declares {type.FullName}: build again.");
        return files;
    }

    public void Dispose() => _resolver.Dispose();
}
