using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>
/// Somebody at the real command line, in a directory of their own, whose calls go to the lying relay. <c>$C</c> is the directory with
/// the grid's CAs and administrators. Their pins have seen nothing yet.
/// </summary>
internal sealed class GridUser : IDisposable
{
    /// <summary>Two administrators, as options of commands that write policies.</summary>
    public const string Admins = "--quorum 2 --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";

    private readonly string _directory = Directory.CreateTempSubdirectory("vg-lying-").FullName;
    private int _requests;

    public GridUser(LyingGrid grid)
    {
        File.Copy(grid.Real.Ceremony.PinsFile, PathOf("pins.json"));
        Environment = new(GridEnvironment.Of(grid.Real))
        {
            ["VAULTGRID_GRID"] = grid.Relay.Address.GetLeftPart(UriPartial.Authority),
            ["VAULTGRID_PINS"] = PathOf("pins.json"),
        };
    }

    public Dictionary<string, string> Environment { get; }

    public string PathOf(string file) => Path.Combine(_directory, file);

    /// <summary>Runs a shell command, however it ends.</summary>
    public Task<CommandRun> TryAsync(string shell) => CommandRun.OfAsync(_directory, shell, Environment);

    /// <summary>Runs a shell command that must succeed.</summary>
    public async Task<CommandRun> RunAsync(string shell)
    {
        var run = await TryAsync(shell);
        Assert.True(run.ExitCode == 0, Describe(shell, run));
        return run;
    }

    /// <summary>Runs a shell command that must fail, and give this reason on stdout or stderr.</summary>
    public async Task<CommandRun> FailAsync(string shell, string reason)
    {
        var run = await TryAsync(shell);
        Assert.True(
            run.ExitCode != 0 && (run.Output + run.Error).Contains(reason, StringComparison.Ordinal),
            $"expected a failure with '{reason}'\n{Describe(shell, run)}"
        );
        return run;
    }

    /// <summary>Runs a command that must succeed with <c>--json</c>, and returns its document.</summary>
    public async Task<JsonNode> JsonAsync(string command) => JsonNode.Parse((await RunAsync($"{command} --json")).Output)!;

    /// <summary>
    /// Runs a command that writes a request, and has the first administrators approve it. Returns the arguments for
    /// <c>vaultgrid sign</c> or <c>vaultgrid request execute</c>.
    /// </summary>
    public async Task<string> ApprovedAsync(string command, int approvals = 2)
    {
        var file = $"request-{++_requests}.json";
        await RunAsync($"{command} --purpose test --out {file}");
        var arguments = file;
        for (var admin = 1; admin <= approvals; admin++)
        {
            var key =
                $"--admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\"";
            await RunAsync($"vaultgrid approve {file} {key} --yes --out {file}.{admin}");
            arguments += $" --approval {file}.{admin}";
        }

        return arguments;
    }

    /// <summary>Writes, approves and executes a request.</summary>
    public async Task<JsonNode> EnactAsync(string command) => await JsonAsync($"vaultgrid request execute {await ApprovedAsync(command)}");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static string Describe(string shell, CommandRun run) => $"$ {shell}\nexit code {run.ExitCode}\n{run.Output}\n{run.Error}";
}
