using System.CommandLine;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>
/// The grid of a page's comment <c>up: …</c>: a copy from <see cref="StoredGrids"/>, with its silo in this process. The command
/// <c>grid up</c> and its silo would compile the same code anew for each page.
/// </summary>
internal sealed class PageGrid(string directory) : IAsyncDisposable
{
    private readonly Option<int> _clusters = new("--clusters") { DefaultValueFactory = _ => 1 };
    private readonly Option<int> _nodes = new("--nodes") { DefaultValueFactory = _ => 3 };
    private readonly Option<KeyCustody> _custody = new("--custody") { DefaultValueFactory = _ => KeyCustody.Copied };
    private readonly Option<int?> _port = new("--port");
    private readonly Option<bool> _chain = new("--chain");
    private readonly Option<int> _chainPort = new("--chain-port");
    private LocalVaultGrid? _grid;

    /// <summary>Where the reader works once the grid is up.</summary>
    public string Home => Path.Combine(directory, "ceremony");

    /// <summary>Starts the grid, and gives the shell its variables and directory. Answers the fault, or null.</summary>
    public async Task<string?> StartAsync(string arguments, Shell shell, CancellationToken cancellationToken)
    {
        var asked = new System.CommandLine.Command("up") { _clusters, _nodes, _custody, _port, _chain, _chainPort }.Parse(arguments);
        if (asked.Errors is [var error, ..])
            return $"starts no grid: {error.Message}";

        var shape = new GridShape(asked.GetValue(_clusters), asked.GetValue(_nodes), asked.GetValue(_custody));
        var options = shape.In(directory) with
        {
            // Without a port, all copies would want the stored grid's.
            Port = asked.GetValue(_port) ?? Testing.FreePort.Take(),
            ConsolePort = 0,
            Chain = asked.GetValue(_chain) ? new() { Port = asked.GetValue(_chainPort), BlockTime = TimeSpan.FromSeconds(1) } : null,
            Settings = await shell.ExportedAsync("VaultGrid__"),
        };
        await StoredGrids.CopyAsync(shape, directory);
        _grid = await LocalVaultGrid.BringUpAsync(options, StoredGrids.Key, TimeProvider.System, cancellationToken);
        if (_grid.Chain is not null)
            await _grid.OpenFundedAccountAsync(_grid.Clusters.First(), StoredGrids.Key, cancellationToken);

        var exports = GridEnvironment.Of(_grid).Select(variable => $"export {variable.Key}='{variable.Value}'\n");
        return await shell.RunAsync($"{string.Concat(exports)}cd '{Home}'\n") ? null : "fails";
    }

    public ValueTask DisposeAsync() => _grid?.DisposeAsync() ?? default;
}
