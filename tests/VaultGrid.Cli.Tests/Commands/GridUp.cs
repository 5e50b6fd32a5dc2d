using System.Diagnostics;
using System.Text;
using System.Text.Json;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>A running <c>vaultgrid grid up --json</c>, which says what it has and then stays.</summary>
internal sealed class GridUp : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly CancellationTokenSource _patience = new(Patience);
    private readonly Process _process;
    private readonly StringBuilder _said = new();

    private GridUp(Process process) => _process = process;

    public required JsonElement Document { get; init; }

    /// <summary>What it has written to stderr so far.</summary>
    public string Said => _said.ToString();

    /// <summary>The enclave of a node, by its place.</summary>
    public Process Enclave(int place) => Process.GetProcessById(Document.GetProperty("nodes")[place].GetProperty("process").GetInt32());

    public IReadOnlyDictionary<string, string> Environment =>
        Document.GetProperty("environment").EnumerateObject().ToDictionary(setting => setting.Name, setting => setting.Value.GetString()!);

    public static Task<GridUp> StartAsync(string directory, params string[] arguments) => StartAsync(directory, [], arguments);

    public static async Task<GridUp> StartAsync(string directory, Dictionary<string, string> environment, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            LocalProgram.Find(LocalProgram.Cli),
            ["grid", "up", "--directory", directory, "--json", .. arguments]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        var process = Process.Start(start)!;
        using var patience = new CancellationTokenSource(Patience);
        var text = new StringBuilder();

        // The document is complete long before the command ends.
        while (await process.StandardOutput.ReadLineAsync(patience.Token) is { } line)
        {
            text.AppendLine(line);
            if (line == "}")
                return new GridUp(process) { Document = JsonElement.Parse(text.ToString()) };
        }

        throw new InvalidOperationException($"The grid did not come up: {await process.StandardError.ReadToEndAsync(patience.Token)}");
    }

    /// <summary>Reads on until it says something.</summary>
    public async Task HearAsync(string words)
    {
        while (!Said.Contains(words, StringComparison.Ordinal))
            _said.AppendLine(
                await _process.StandardError.ReadLineAsync(_patience.Token)
                    ?? throw new InvalidOperationException($"It never said '{words}' but:\n{Said}")
            );
    }

    /// <summary>Sends it a signal, waits for its end and gives its exit code.</summary>
    public async Task<int> EndAsync(string signal)
    {
        using (var kill = Process.Start("kill", [$"-{signal}", $"{_process.Id}"]))
            await kill.WaitForExitAsync(_patience.Token);
        _said.Append(await _process.StandardError.ReadToEndAsync(_patience.Token));
        await _process.WaitForExitAsync(_patience.Token);
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            await EndAsync("KILL");
        _process.Dispose();
        _patience.Dispose();
    }
}
