using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Collections.Generic;

namespace VaultGrid.Tiers;

/// <summary>
/// Which methods of VaultGrid's own assemblies may call which. Making an object counts as calling all its virtual methods. Reflection and
/// dependency injection aren't followed.
/// </summary>
internal static class CallGraph
{
    /// <summary>The methods, among those reachable from the roots, that may lead to <c>Process.Start</c>.</summary>
    public static HashSet<MethodDefinition> MethodsThatStartProcesses(IEnumerable<MethodDefinition> roots)
    {
        var calls = new List<(MethodDefinition Caller, MethodDefinition Callee)>();
        var reachable = Closure(roots, caller =>
        {
            var callees = Callees(caller).Distinct().ToList();
            calls.AddRange(callees.Select(callee => (caller, callee)));
            return callees;
        });
        var callers = calls.ToLookup(call => call.Callee, call => call.Caller);
        return Closure(reachable.Where(CallsProcessStart), callee => callers[callee]);
    }

    public static bool IsOurs(TypeReference type) => type.Scope?.Name.StartsWith("VaultGrid", StringComparison.OrdinalIgnoreCase) == true;

    public static IEnumerable<TypeDefinition> WithBaseTypes(TypeDefinition type) =>
        type.BaseType is { } parent && IsOurs(parent) ? [type, .. WithBaseTypes(parent.Resolve())] : [type];

    private static HashSet<MethodDefinition> Closure(
        IEnumerable<MethodDefinition> start,
        Func<MethodDefinition, IEnumerable<MethodDefinition>> next
    )
    {
        var found = start.ToHashSet();
        var open = new Stack<MethodDefinition>(found);
        while (open.TryPop(out var method))
        {
            foreach (var other in next(method).Where(found.Add))
                open.Push(other);
        }

        return found;
    }

    private static bool CallsProcessStart(MethodDefinition method) =>
        Instructions(method)
            .Any(each => each.Operand is MethodReference { Name: "Start", DeclaringType.FullName: "System.Diagnostics.Process" });

    private static IEnumerable<MethodDefinition> Callees(MethodDefinition method)
    {
        // The body of an async method or an iterator is in its state machine.
        var machines =
            from attribute in method.CustomAttributes
            where attribute.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
            select ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve();
        return machines.SelectMany(machine => machine.Methods).Concat(Instructions(method).SelectMany(Callees));
    }

    private static IEnumerable<MethodDefinition> Callees(Instruction instruction)
    {
        if (instruction.Operand is not MemberReference { DeclaringType: { IsArray: false } owner } member || !IsOurs(owner))
            return [];

        var type = owner.Resolve();
        var callees = type.Methods.Where(method => method is { IsConstructor: true, IsStatic: true }).ToList();
        if (member is MethodReference called)
            callees.Add(called.Resolve());
        if (instruction.OpCode == OpCodes.Newobj)
            callees.AddRange(WithBaseTypes(type).SelectMany(each => each.Methods).Where(method => method.IsVirtual));
        return callees;
    }

    private static Collection<Instruction> Instructions(MethodDefinition method) => method.HasBody ? method.Body.Instructions : [];
}
