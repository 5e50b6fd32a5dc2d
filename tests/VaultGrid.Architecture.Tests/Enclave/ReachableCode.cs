using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>
/// The code that some methods may reach. It errs towards too much: once reachable code names a type, all of that type's methods count
/// that can run without a direct call. Reflection isn't followed.
/// </summary>
internal sealed class ReachableCode
{
    private readonly Stack<MethodDefinition> _open = [];

    // Resolving a reference is a search, and most are met many times.
    private readonly HashSet<MemberReference> _seen = [];

    public ReachableCode(params IEnumerable<MethodDefinition> roots)
    {
        foreach (var root in roots)
            Reach(root);
        while (_open.TryPop(out var method))
        {
            foreach (var member in Mentions.MembersIn(method).Where(_seen.Add))
                Follow(member);
        }
    }

    /// <summary>VaultGrid's own types.</summary>
    public HashSet<TypeDefinition> Types { get; } = [];

    /// <summary>VaultGrid's own methods.</summary>
    public HashSet<MethodDefinition> Methods { get; } = [];

    /// <summary>The names of others' assemblies that this code uses directly.</summary>
    public HashSet<string> Assemblies { get; } = [];

    // Overrides and implementations of interfaces, static constructors, and what new T() calls.
    private static bool RunsIndirectly(MethodDefinition method) =>
        method.IsVirtual || method.HasOverrides || method is { IsConstructor: true, HasParameters: false };

    private void Follow(MemberReference member)
    {
        foreach (var type in Mentions.TypesOf(member))
            Reach(type);
        if (member is MethodReference { DeclaringType.IsArray: false } called && EnclaveProgram.IsOurs(called.DeclaringType))
            Reach(called.Resolve());
    }

    private void Reach(MethodDefinition method)
    {
        if (Methods.Add(method))
            _open.Push(method);
    }

    private void Reach(TypeReference named)
    {
        if (!EnclaveProgram.IsOurs(named))
        {
            Assemblies.Add(named.Scope.Name);
            return;
        }

        var type = named.Resolve();
        if (!Types.Add(type))
            return;
        foreach (var method in type.Methods.Where(RunsIndirectly))
            Reach(method);

        // A module's initializers run before any of its types is used.
        foreach (var other in Mentions.ParentsOf(type).Append(type.Module.GetType("<Module>")))
            Reach(other);
    }
}
