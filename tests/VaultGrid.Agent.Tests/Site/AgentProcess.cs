namespace VaultGrid.Agent.Tests;

/// <summary>A real <c>vaultgrid agent</c>.</summary>
public sealed class AgentProcess : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly LocalProcess _process;

    internal AgentProcess(string folder, IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment) =>
        _process = new LocalProcess(
            "agent",
            LocalProgram.Find(LocalProgram.Cli),
            ["agent", .. arguments],
            Path.Combine(folder, "agent.log"),
            environment
        );

    /// <summary>All that it has printed since its last start.</summary>
    public string Log => File.Exists(_process.LogFile) ? File.ReadAllText(_process.LogFile) : "";

    /// <summary>The URL of a front end. With port 0 it changes at a restart.</summary>
    public Uri Address(string frontEnd) =>
        new(Log.Split('\n').First(line => line.StartsWith($"{frontEnd}:", StringComparison.Ordinal))[(frontEnd.Length + 1)..].Trim());

    /// <returns>The first line that has the text.</returns>
    public async Task<string> WaitForLogAsync(string text)
    {
        await _process.WaitAsync(_ => Task.FromResult(Log.Contains(text, StringComparison.Ordinal)), Patience, Cancel);
        return Log.Split('\n').First(line => line.Contains(text, StringComparison.Ordinal));
    }

    /// <summary>Kills it if it runs, starts it, and waits until it is ready.</summary>
    public async Task RestartAsync()
    {
        await _process.KillAsync();
        File.Delete(_process.LogFile);
        await _process.StartAsync();
        _ = await WaitForLogAsync("ready;");
    }

    /// <summary>Runs one that is expected to end by itself, and gives its exit code.</summary>
    public Task<int> RunAsync() => _process.RunAsync(Cancel).WaitAsync(Patience, Cancel);

    /// <summary>Sends SIGTERM to one that runs, and gives its exit code.</summary>
    public async Task<int> StopAsync()
    {
        var exit = RunAsync();
        _ = await _process.StopAsync(Patience);
        return await exit;
    }

    public ValueTask DisposeAsync() => _process.DisposeAsync();
}
