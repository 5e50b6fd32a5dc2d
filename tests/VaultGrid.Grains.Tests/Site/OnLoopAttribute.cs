using System.Reflection;
using VaultGrid.Simulation;
using Xunit.v3;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// Has <c>eng/test</c> run these tests on the simulator's loop, one at a time. There a <see cref="VaultSite"/> has no processes, ports
/// or real deadlines, and its silo is killed where a test stops it. In any other process the same tests start real enclaves.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnLoopAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    /// <summary>That of the running test; null off the loop.</summary>
    public static World? World { get; private set; }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Runs", "OnLoop")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (!Loop.IsOn)
            return;
        Assert.True(World is null, "The loop takes one test at a time: add -parallel none.");
        World = new World(Seeded.New(out _, usual: 1).Next());
        TestClock.Current = World.Clock;
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (World is null)
            return;
        using var ended = World;
        (World, TestClock.Current) = (null, TimeProvider.System);
        if (ended.Failure.IsCompleted)
            Assert.Fail(ended.Failure.Result.How);
    }
}
