using System.Diagnostics;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>A reader's terminal: one bash (<c>shell.sh</c>) that is given block after block. All that it started ends with it.</summary>
internal sealed class Shell : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly string _folder;
    private readonly Process _bash;
    private int _blocks;

    /// <param name="folder">For the blocks and what they print.</param>
    /// <param name="directory">Where the reader starts.</param>
    public Shell(string folder, string directory, IReadOnlyDictionary<string, string> environment)
    {
        var start = new ProcessStartInfo("setsid", ["bash", Source("shell.sh")])
        {
            WorkingDirectory = directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        CommandRun.ForgetSettings(start);
        var programs = Directory.CreateDirectory(Path.Combine(folder, "bin")).FullName;
        foreach (
            var program in (string[])[LocalProgram.Cli, LocalProgram.Enclave, LocalProgram.Node, LocalProgram.Silo, LocalProgram.Relay]
        )
            File.CreateSymbolicLink(Path.Combine(programs, program), LocalProgram.Find(program));
        start.Environment["PATH"] = $"{programs}:{start.Environment["PATH"]}:{string.Join(':', SampleFolders())}";
        start.Environment["REPOSITORY"] = Repository.Root;
        start.Environment["STEPS"] = Source("Steps");
        start.Environment["TMPDIR"] = folder;
        start.Environment["VAULTGRID_CONTEXT"] = Path.Combine(folder, "context.json");
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        (_folder, _bash) = (folder, Process.Start(start)!);
    }

    /// <summary>What the last block has printed so far.</summary>
    public string Printed => _blocks == 0 ? "" : File.ReadAllText($"{LastBlock}.out");

    private string LastBlock => Path.Combine(_folder, $"block-{_blocks}");

    public static string Source(string file) => Repository.PathOf("tests", "VaultGrid.Cli.Tests", "Pages", file);

    /// <summary>True where the commands succeed. What they set stays; a failure ends the shell.</summary>
    public Task<bool> RunAsync(string commands) => OrderAsync("run", commands);

    /// <summary>The same in a subshell, which may fail.</summary>
    public Task<bool> TryAsync(string commands) => OrderAsync("try", commands);

    public Task<bool> StartAsync(string commands) => OrderAsync("start", commands);

    /// <summary>Whether what was started last still runs.</summary>
    public Task<bool> IsRunningAsync() => AskAsync("probe");

    public Task<bool> WriteAsync(string file, string text) => OrderAsync("write", text, file);

    /// <summary>The exported variables whose names begin with a prefix.</summary>
    public async Task<Dictionary<string, string>> ExportedAsync(string prefix)
    {
        _ = await RunAsync($"env -0 | sed -zn '/^{prefix}/p'");
        return Printed
            .Split('\0', StringSplitOptions.RemoveEmptyEntries)
            .Select(variable => variable.Split('=', 2))
            .ToDictionary(parts => parts[0], parts => parts[1]);
    }

    public async ValueTask DisposeAsync()
    {
        // A block that hangs reads no more orders, and what a subshell left behind is in the group but not in the tree.
        _bash.Kill(entireProcessTree: true);
        _ = await Command.RunAsync("bash", ["-c", $"kill -KILL -- -{_bash.Id}"]);
        _bash.Dispose();
    }

    // The samples of the tests' own build: the launchers in bin/ may belong to another configuration.
    private static IEnumerable<string> SampleFolders()
    {
        var own = new DirectoryInfo(AppContext.BaseDirectory);
        var samples = new DirectoryInfo(Repository.PathOf("samples")).GetDirectories("VaultGrid.*");
        return samples.Select(sample => Path.Combine(own.Parent!.Parent!.FullName, sample.Name, own.Name));
    }

    private async Task<bool> OrderAsync(string verb, string text, string argument = "")
    {
        _blocks++;
        await File.WriteAllTextAsync(LastBlock, text);
        await File.WriteAllTextAsync($"{LastBlock}.out", "");
        return await AskAsync($"{verb}\t{LastBlock}\t{argument}");
    }

    private async Task<bool> AskAsync(string order)
    {
        await _bash.StandardInput.WriteLineAsync(order);
        return await _bash.StandardOutput.ReadLineAsync().WaitAsync(Patience) == "0";
    }
}
