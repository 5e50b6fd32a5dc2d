using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>
/// The code that a program's entry point may reach. It errs towards too much: once reachable code names a type, all of that type's methods
/// count that can run without a direct call. Reflection isn't followed.
/// </summary>
internal sealed class ReachableCode
{
    private readonly Stack<MethodDefinition> _open = [];

    public ReachableCode(ModuleDefinition program)
    {
        Reach(program.EntryPoint);
        while (_open.TryPop(out var method))
        {
            foreach (var type in Mentions.TypesIn(method))
                Reach(type);
            foreach (var called in Mentions.MethodsIn(method).Where(called => EnclaveProgram.IsOurs(called.DeclaringType)))
                Reach(called.Resolve());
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
