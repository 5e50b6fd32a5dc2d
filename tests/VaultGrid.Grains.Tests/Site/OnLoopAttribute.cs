using System.Reflection;
using VaultGrid.Simulation;
using Xunit.v3;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// Has <c>eng/test</c> run these tests on the simulator's loop, one at a time. There a <see cref="VaultSite"/> has no processes, ports
/// or real deadlines, and its silo is killed where a test stops it. In any other process the same tests start real enclaves.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class OnLoopAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    private const string Trait = "Runs";

    private static LoopLease? _running;

    /// <summary>True on the loop, and in a test that was written for it.</summary>
    public static bool Applies => Loop.IsOn || TestContext.Current.Test?.Traits.ContainsKey(Trait) is true;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "OnLoop")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (!Loop.IsOn)
            return;
        Assert.True(_running is null, "The loop takes one test at a time: add -parallelMode none.");
        _running = new LoopLease();
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        using var ended = Interlocked.Exchange(ref _running, null);
        if (LoopLease.World?.Failure is { IsCompleted: true } failure)
            Assert.Fail(failure.Result.How);
    }
}
