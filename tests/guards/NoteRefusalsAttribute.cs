using System.Reflection;
using Xunit.v3;

[assembly: VaultGrid.Testing.Guards.NoteRefusals]

namespace VaultGrid.Testing.Guards;

/// <summary>Writes down which refusals each test reaches, where eng/guards asks for it; tests run one after the other then.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class NoteRefusalsAttribute : BeforeAfterTestAttribute
{
    private static readonly string? Log = Environment.GetEnvironmentVariable("VAULTGRID_GUARDS_LOG");

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Log is not null)
            Refusals.TakeReached();
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Log is not null && Refusals.TakeReached() is { Count: > 0 } reached)
            File.AppendAllText(Log, $"{methodUnderTest.DeclaringType!.FullName}.{methodUnderTest.Name}\t{string.Join(' ', reached)}\n");
    }
}
