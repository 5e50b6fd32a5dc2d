using Mono.Cecil;

namespace VaultGrid.Architecture.Tests.Enclave;

/// <summary>The types and methods that compiled code names.</summary>
internal static class Mentions
{
    /// <summary>The types in all members of a type. Its nested types count for themselves.</summary>
    public static IEnumerable<TypeReference> TypesIn(TypeDefinition type) =>
        ParentsOf(type).Concat(type.Fields.SelectMany(TypesOf)).Concat(type.Methods.SelectMany(MembersIn).SelectMany(TypesOf));

    /// <summary>A method itself, and the types, fields and methods that its body names.</summary>
    public static IEnumerable<MemberReference> MembersIn(MethodDefinition method) =>
        Operands(method)
            .Append(method)
            .Concat(method.HasBody ? method.Body.Variables.Select(variable => variable.VariableType) : [])
            .Concat(method.HasBody ? method.Body.ExceptionHandlers.Select(handler => handler.CatchType).OfType<TypeReference>() : [])
            .Concat(ConstraintsOf(method));

    /// <summary>A type's base type, interfaces and constraints, with their type arguments.</summary>
    public static IEnumerable<TypeReference> ParentsOf(TypeDefinition type) =>
        type.Interfaces.Select(each => each.InterfaceType).Append(type.BaseType).Concat(ConstraintsOf(type)).SelectMany(TypesOf);

    /// <summary>The types in a member's signature, and the type that declares it.</summary>
    public static IEnumerable<TypeReference> TypesOf(MemberReference? member) =>
        member switch
        {
            GenericParameter or FunctionPointerType => [],
            GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(TypesOf),
            TypeSpecification type => TypesOf(type.ElementType),
            TypeReference type => [type],
            FieldReference field => TypesOf(field.DeclaringType).Concat(TypesOf(field.FieldType)),
            GenericInstanceMethod method => method.GenericArguments.SelectMany(TypesOf).Concat(TypesOf(method.ElementMethod)),
            MethodReference method => method
                .Parameters.Select(parameter => parameter.ParameterType)
                .Concat([method.DeclaringType, method.ReturnType])
                .SelectMany(TypesOf),
            _ => [],
        };

    private static IEnumerable<MemberReference> Operands(MethodDefinition method) =>
        method.HasBody ? method.Body.Instructions.Select(instruction => instruction.Operand).OfType<MemberReference>() : [];

    private static IEnumerable<TypeReference> ConstraintsOf(IGenericParameterProvider generic) =>
        generic.GenericParameters.SelectMany(parameter => parameter.Constraints).Select(constraint => constraint.ConstraintType);
}
