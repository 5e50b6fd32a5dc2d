using Mono.Cecil;
using VaultGrid.Architecture.Tests.Enclave;

namespace VaultGrid.Architecture.Tests.Reach;

/// <summary>The methods that may run although no library calls them.</summary>
internal static class Roots
{
    public static IEnumerable<MethodDefinition> Of(IReadOnlyList<ModuleDefinition> modules) =>
        [
            .. modules.Where(IsHosted).SelectMany(ProductAssemblies.TypesOf).SelectMany(type => type.Methods),
            .. modules.SelectMany(ProductAssemblies.TypesOf).Where(IsNamedByAttribute).SelectMany(type => type.Methods),
            .. PublicMembers(modules.Where(IsSdk).SelectMany(ProductAssemblies.TypesOf).Where(type => type.IsPublic)),
        ];

    /// <summary>Programs and what a host loads count as a whole: hosts find grains, services and exports without a call.</summary>
    public static bool IsHosted(ModuleDefinition module) =>
        module.EntryPoint is not null
        || module.Assembly.Name.Name
            is "VaultGrid.Grains"
                or "VaultGrid.Client.Hosting"
                or "VaultGrid.Client.Generator"
                or "libvaultgrid-pkcs11";

    // The packages that applications program against.
    private static bool IsSdk(ModuleDefinition module) =>
        module.Name.StartsWith("VaultGrid.Client.", StringComparison.Ordinal) || module.Assembly.Name.Name is "VaultGrid.Dpk";

    // The call graph doesn't follow attributes, through which serializers find their converters.
    private static bool IsNamedByAttribute(TypeDefinition type) =>
        type.BaseType?.Name is "Attribute" or "JsonConverter`1" or "JsonConverterFactory"
        || type.CustomAttributes.Any(attribute => attribute.AttributeType.Name is "RegisterConverterAttribute");

    // As in eng/api, a type in the signature of an SDK member is part of the SDK.
    private static IEnumerable<MethodDefinition> PublicMembers(IEnumerable<TypeDefinition> sdk)
    {
        var found = sdk.ToHashSet();
        var open = new Stack<TypeDefinition>(found);
        while (open.TryPop(out var type))
        {
            var exposed = MembersOf(type)
                .SelectMany(Mentions.TypesOf)
                .Where(EnclaveProgram.IsOurs)
                .Select(named => named.Resolve())
                .Concat(type.NestedTypes.Where(nested => nested.IsNestedPublic));
            foreach (var other in exposed.Where(found.Add))
                open.Push(other);
        }

        return found.SelectMany(MembersOf);
    }

    private static IEnumerable<MethodDefinition> MembersOf(TypeDefinition type) =>
        type.Methods.Where(method => method.IsPublic || method.IsFamily);
}
