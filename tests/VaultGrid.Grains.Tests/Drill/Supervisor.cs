using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests.Drill;

/// <summary>Does for a local grid what systemd does: it starts each program again that has ended, however often.</summary>
internal sealed class Supervisor : IAsyncDisposable
{
    private readonly LocalVaultGrid _grid;
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentDictionary<LocalProcess, bool> _stopped = [];
    private readonly Task _keeping;

    public Supervisor(LocalVaultGrid grid)
    {
        _grid = grid;
        _keeping = Task.WhenAll([
            .. grid.Nodes.Select(node => KeepAsync(node.Process, () => grid.RestartAsync(node.Id, _end.Token))),
            .. Servers.Select(server => KeepAsync(server, () => grid.StartSiloAsync(server, _end.Token))),
        ]);
    }

    /// <summary>The silos, and the relay last.</summary>
    public IReadOnlyList<LocalProcess> Servers => [.. _grid.Silos, _grid.Relay];

    /// <summary>Stops a program, and keeps it down while something is done.</summary>
    public async Task WhileStoppedAsync(LocalProcess process, Func<Task> work)
    {
        _stopped[process] = true;
        await process.StopAsync(TimeSpan.FromSeconds(45));
        await work();
        _stopped.TryRemove(process, out _);
        await Wait.UntilAsync($"{process.Name} runs again", () => process.IsRunning);
    }

    /// <summary>Restarts a silo or the relay with a change of its section <c>VaultGrid</c>.</summary>
    public Task ReconfigureAsync(LocalProcess server, Action<JsonNode> change) => WhileStoppedAsync(server, async () =>
        {
            var file = Path.ChangeExtension(server.LogFile, "json");
            var settings = JsonNode.Parse(await File.ReadAllTextAsync(file))!;
            change(settings["VaultGrid"]!);
            await File.WriteAllTextAsync(file, settings.ToJsonString());
        });

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _keeping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _end.Dispose();
    }

    private async Task KeepAsync(LocalProcess process, Func<Task> start)
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(2), _end.Token);
            if (process.IsRunning || _stopped.ContainsKey(process))
                continue;
            try
            {
                await start();
            }
            catch (LocalGridException)
            {
                // It has ended again, or isn't ready yet.
            }
        }
    }
}
