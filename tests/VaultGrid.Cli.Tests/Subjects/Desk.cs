using System.Globalization;
using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>Somebody at the command line of a grid, with two administrators beside them.</summary>
internal sealed class Desk(LocalVaultGrid grid) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vg-desk-").FullName;
    private readonly IReadOnlyDictionary<string, string> _environment = GridEnvironment.Of(grid);
    private int _requests;

    /// <summary>The administrators, as options of commands that make policies.</summary>
    public const string Admins = "--quorum 2 --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";

    /// <summary>Everything that commands have written to stdout so far.</summary>
    public List<string> Said { get; } = [];

    /// <summary>Runs a shell command that has to succeed.</summary>
    public async Task<string> RunAsync(string shell)
    {
        var run = await CommandRun.OfAsync(_folder, shell, _environment);
        Assert.True(run.ExitCode == 0, $"{shell}\n{run.Output}\n{run.Error}");
        Said.Add(run.Output);
        return run.Output;
    }

    /// <summary>The document that a command answers.</summary>
    public async Task<JsonElement> AskAsync(string command) =>
        JsonDocument.Parse(await RunAsync($"vaultgrid {command} --json")).RootElement;

    /// <summary>Places a file, and gives its name.</summary>
    public string Place(string name, byte[] content)
    {
        File.WriteAllBytes(Path.Combine(_folder, name), content);
        return name;
    }

    /// <summary>Has a command write a request, two administrators approve it, and the grid carry it out.</summary>
    /// <param name="order">The command that writes the request.</param>
    /// <param name="carry">The command that has it carried out: <c>sign</c> for signatures.</param>
    public async Task<JsonElement> DoAsync(string order, string carry = "request execute")
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"request-{++_requests}");
        _ = await RunAsync($"vaultgrid {order} --purpose test --out {name}.json");
        _ = await RunAsync(
            $"for i in 1 2; do vaultgrid approve {name}.json --admin-cert \"$C/admin-$i.pem\" --admin-key \"$C/admin-$i.key\" --admin-passphrase-file \"$C/passphrase\" --out {name}-$i.approval --yes || exit 1; done"
        );
        return await AskAsync($"{carry} {name}.json --approval {name}-1.approval --approval {name}-2.approval");
    }

    /// <summary>Has a key of clusters 1 and 2 dealt and imported.</summary>
    /// <param name="key">Its name.</param>
    /// <param name="policy">Options that say what it may sign, and where.</param>
    public async Task<JsonElement> DealAsync(string key, string policy)
    {
        _ = await RunAsync($"for i in 1 2; do vaultgrid threshold wrap-key $i/1 --key {key} --out wrap-$i.json || exit 1; done");
        return await DoAsync(
            $"threshold deal {key} --clusters 1,2 --threshold 2 --wrap-key wrap-1.json --wrap-key wrap-2.json {Admins} --admins \"$C/admins.json\" --authorities \"$C/authorities.pem\" {policy}"
        );
    }

    /// <summary>The request that was carried out last, as the REST interface tells of it.</summary>
    public async Task<JsonElement> AskRestAsync()
    {
        var id = await RunAsync($"sed 's/.*\"requestId\":\"\\([^\"]*\\)\".*/\\1/' request-{_requests}.json");
        return JsonDocument
            .Parse(
                await RunAsync(
                    "curl -sS --fail --cacert \"$VAULTGRID_AUTHORITIES\" --cert \"$VAULTGRID_CLIENT_CERT\" --key \"$VAULTGRID_CLIENT_KEY\" --pass \"$(cat \"$VAULTGRID_PASSPHRASE_FILE\")\" "
                        + $"\"$VAULTGRID_GRID/v1/requests/{id.Trim()}\""
                )
            )
            .RootElement;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
