using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>The module as a guest in a C program (tests/independent/pkcs11/host.c).</summary>
[Collection<TokenTurns>]
public sealed class HostTests(AgentGrid grid)
{
    [Fact]
    public Task Structures_and_return_values_follow_the_specification() => RunHostAsync("conventions");

    [Fact]
    public Task Forty_children_sign_that_were_forked_while_threads_were_in_the_module() => RunHostAsync("fork");

    [Fact]
    public Task A_child_outlives_thousands_of_threads_that_call_the_module() => RunHostAsync("threads");

    [Fact]
    public Task A_thread_that_used_the_module_can_end_after_dlclose() => RunHostAsync("unload");

    // Pkcs11/README.md, "No managed heap". Nor may it have a static constructor, whose lock a child could inherit.
    [Theory]
    [InlineData("VaultGrid.Pkcs11", "libvaultgrid-pkcs11.dll")]
    [InlineData("VaultGrid.Pkcs11.Contracts", "VaultGrid.Pkcs11.Contracts.dll")]
    public void The_module_allocates_no_object(string project, string file)
    {
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(binaries.FullName);
        using var module = ModuleDefinition.ReadModule(
            Path.Combine(binaries.FullName, "..", "..", project, binaries.Name, file),
            new ReaderParameters { AssemblyResolver = resolver }
        );

        // Records have a ToString, which nothing calls.
        Assert.Empty(
            from type in module.GetTypes()
            from method in type.Methods
            where method.HasBody && method.Name is not ("ToString" or "PrintMembers")
            where method.Name == ".cctor" || method.Body.Instructions.Any(Allocates)
            select method.FullName
        );
    }

    private static bool Allocates(Instruction instruction) =>
        instruction.OpCode.Code is Code.Newarr or Code.Box or Code.Throw
        || (instruction.OpCode.Code is Code.Newobj && !((MethodReference)instruction.Operand).DeclaringType.Resolve().IsValueType);

    private async Task RunHostAsync(string check)
    {
        var site = await TokenSite.OfAsync(grid);
        var said = await site.RunAsync(
            $"""
            gcc -Wall -Wextra -pthread -I/usr/include/p11-kit-1 -o host "$REPOSITORY/tests/independent/pkcs11/host.c" -ldl
            ./host "$MODULE" {check} {site.P256.Name}
            """
        );
        Assert.EndsWith("passed\n", said, StringComparison.Ordinal);
    }
}
