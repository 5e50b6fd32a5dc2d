using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains;

namespace VaultGrid.Simulation;

/// <summary>Counts what a desk's grid does, and receives its webhook.</summary>
internal sealed class GridMeter : IOutgoingGrainCallFilter
{
    private const int Minute = 60;

    private readonly World _world;
    private Tally? _tally;

    public GridMeter(Desk desk)
    {
        _world = desk.World;
        desk.Estate.Home.Configure += services => services.AddSingleton<IOutgoingGrainCallFilter>(this);
        WebhookWire.Attach(_world, desk.Estate.Home, Receive);
        foreach (var node in desk.Hot.Chain.Ledger.Nodes)
            node.Called += method => _tally?.Add(Measure.ChainCalls, 1, method);
        foreach (var enclave in desk.Estate.Enclaves)
        {
            // The judge's own hashing would be counted.
            enclave.Watcher = null;
            enclave.Answered += CountEnclaveCall;
        }
    }

    /// <summary>Counts the next whole minute of the clock. Each has the same blocks and periodic checks.</summary>
    public async Task<Tally> CountAsync(Func<Task> work)
    {
        await UntilWholeMinuteAsync();
        var tally = SqliteMeter.Tally = _tally = new Tally();
        CountCryptography(tally, sign: -1);
        var working = work();

        // Timers ring late, and the next minute is counted too.
        await _world.SleepAsync(Minute - 0.005);
        CountCryptography(tally, sign: 1);
        SqliteMeter.Tally = _tally = null;
        await (working.IsCompleted ? working : throw new SetbackException("the counted work takes more than a minute"));
        return tally;
    }

    public async Task UntilWholeMinuteAsync()
    {
        await _world.SleepAsync(Minute - (_world.Clock.Elapsed.TotalSeconds % Minute));
        _world.Network.DrawFrom(_world.Dice.For("a minute"));
    }

    Task IOutgoingGrainCallFilter.Invoke(IOutgoingGrainCallContext context)
    {
        if (context.InterfaceMethod?.DeclaringType is { } grain && grain.Assembly == typeof(IGridGrain).Assembly)
            _tally?.Add(Measure.GrainCalls, 1, grain.Name);
        return context.Invoke();
    }

    private static void CountCryptography(Tally tally, int sign)
    {
        tally.Add(Measure.Syncs, sign * WorkMeter.Read(Metered.DiskSyncs));
        tally.Add(Measure.HashedBytes, sign * WorkMeter.Read(Metered.Sha256Bytes));
        tally.Add(Measure.Derivations, sign * WorkMeter.Read(Metered.Bip32Steps));
        tally.Add(Measure.KeyOperations, sign * WorkMeter.Read(Metered.PublicKeyOperations));
    }

    private void CountEnclaveCall(EnclaveCallKind kind, int bytes)
    {
        _tally?.Add(Measure.EnclaveCalls, 1, kind.ToString());
        _tally?.Add(Measure.EnclaveBytes, bytes);
    }

    private HttpStatusCode Receive(HttpRequestMessage request, byte[] body)
    {
        _tally?.Add(Measure.Posts, 1, (string)JsonNode.Parse(body)!["type"]!);
        return HttpStatusCode.NoContent;
    }
}
