using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <summary>Keeps the simulated world going. A test holds one, and so does each site, since a fixture's outlives its tests.</summary>
internal sealed class LoopLease : IDisposable
{
    private static readonly HashSet<LoopLease> Held = [];

    public LoopLease()
    {
        if (!Loop.IsOn)
            return;
        Held.Add(this);
        World ??= new World(Seeded.New(out _, usual: 1).Next());
        TestClock.Current = World.Clock;
    }

    /// <summary>Null off the loop.</summary>
    public static World? World { get; private set; }

    public void Dispose()
    {
        if (World is null || !Held.Remove(this) || Held.Count > 0)
            return;
        World.Dispose();
        World = null;
        TestClock.Current = TimeProvider.System;
    }
}
