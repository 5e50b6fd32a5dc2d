using Mono.Cecil;

namespace VaultGrid.Tiers;

/// <summary>A test.</summary>
/// <param name="Name">The name by which xUnit's <c>-method</c> selects it.</param>
/// <param name="EntryPoints">All that xUnit calls for it: the method, and the set-up and clean-up of its class and fixtures.</param>
internal sealed record TestMethod(string Name, IReadOnlyList<MethodDefinition> EntryPoints)
{
    /// <summary>True if the method or its class has an attribute, such as <c>Quick</c>.</summary>
    public bool IsMarked(string label) =>
        EntryPoints[0]
            .CustomAttributes.Concat(EntryPoints[0].DeclaringType.CustomAttributes)
            .Any(attribute => attribute.AttributeType.Name == $"{label}Attribute");

    public static IEnumerable<TestMethod> In(ModuleDefinition module) =>
        from type in module.GetTypes()
        where !type.IsAbstract
        from method in CallGraph.WithBaseTypes(type).SelectMany(each => each.Methods)
        where method.CustomAttributes.Any(attribute => attribute.AttributeType.Name is "FactAttribute" or "TheoryAttribute")
        select new TestMethod($"{type.FullName.Replace('/', '+')}.{method.Name}", [method, .. Lifetime(type), .. AssemblySetUp(module)]);

    // xUnit sets these fixtures up before any test, whether or not the test asks for them.
    private static IEnumerable<MethodDefinition> AssemblySetUp(ModuleDefinition module) =>
        from attribute in module.Assembly.CustomAttributes
        where attribute.AttributeType.Name == "AssemblyFixtureAttribute"
        from method in ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve().Methods
        where method.Name == "InitializeAsync"
        select method;

    private static IEnumerable<MethodDefinition> Lifetime(TypeDefinition testClass)
    {
        var injected = testClass.Methods.Where(method => method.IsConstructor).SelectMany(constructor => constructor.Parameters);
        var declared = testClass.Interfaces.Select(each => each.InterfaceType).OfType<GenericInstanceType>();
        var fixtures = injected.Select(parameter => parameter.ParameterType).Concat(declared.SelectMany(each => each.GenericArguments));
        return fixtures
            .Where(CallGraph.IsOurs)
            .Select(fixture => fixture.Resolve())
            .Prepend(testClass)
            .SelectMany(CallGraph.WithBaseTypes)
            .SelectMany(type => type.Methods)
            .Where(method => method.IsConstructor || method.IsVirtual);
    }
}
