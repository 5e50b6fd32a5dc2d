using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Tests on the simulator's desk, without mishaps. Its judges of safety watch them too.</summary>
public abstract class SimulatedDeskTests : IAsyncDisposable
{
    private const int Tries = 25;

    private readonly LoopLease _lease = new();
    private Scene? _scene;

    private protected Scene Scene => _scene!;

    private protected Business Business => Scene.Business!;

    private protected Desk Desk => Business.Desk;

    private protected SimulatedChain Chain => Desk.Hot.Chain;

    private protected IWallet Wallet => Desk.Grid.Wallet;

    public async ValueTask DisposeAsync()
    {
        if (_scene is not null)
        {
            await _scene.Estate.EndAsync();
            _scene.Business?.Desk.Dispose();
        }

        _lease.Dispose();
        GC.SuppressFinalize(this);
    }

    protected async Task OpenAsync(string features)
    {
        Assert.SkipUnless(Loop.IsOn, "needs the simulator's loop: run it with eng/only");
        _scene = new Scene(LoopLease.World!, Setup.Parse(features));
        _scene.World.KnownToBreak = ListedLife.Known;
        await _scene.OpenAsync();
    }

    private protected async Task InsistAsync(string what, Func<Task> work)
    {
        for (var tries = 1; await work().WhyNot() is { } why; tries++)
        {
            Assert.True(tries < Tries, $"'{what}' didn't come about: {why}");
            await Scene.World.SleepAsync(4);
        }

        Scene.World.Trace.Tell($"done: {what}");
    }
}
