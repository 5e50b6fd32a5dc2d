using System.Reflection;
using System.Runtime.CompilerServices;

namespace VaultGrid.Grains.Tests.Lives;

public sealed class StaticStateTests
{
    // It would outlive a silo, and a simulated life would depend on those before it.
    [Fact]
    public void Grains_have_no_static_variable_and_no_static_concurrent_collection() =>
        Assert.Empty(
            from type in typeof(GrainServices).Assembly.GetTypes()
            where
                type.Namespace?.StartsWith("VaultGrid", StringComparison.Ordinal) is true
                && !type.IsDefined(typeof(CompilerGeneratedAttribute))
            from member in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where member is { IsLiteral: false, IsInitOnly: false } || member.FieldType.Namespace == "System.Collections.Concurrent"
            select $"{type.Name}.{member.Name}"
        );
}
