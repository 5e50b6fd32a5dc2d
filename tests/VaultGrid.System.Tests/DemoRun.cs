using System.Text.Json;

namespace VaultGrid.System.Tests;

/// <summary>One run of the demo, as a user starts it; the tests of this collection read the report that it left.</summary>
[CollectionDefinition(nameof(DemoRun))]
public sealed class DemoRun : IAsyncLifetime, ICollectionFixture<DemoRun>
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vaultgrid-demo-").FullName;

    /// <summary>The report's path.</summary>
    public string Report => Path.Combine(_folder, "demo.json");

    /// <summary>The report.</summary>
    public JsonElement Root { get; private set; }

    internal CommandResult Result { get; private set; } = new(-1, "", "");

    public async ValueTask InitializeAsync()
    {
        Result = await RunAsync(Report);
        Root = JsonDocument.Parse(await File.ReadAllBytesAsync(Report)).RootElement;
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    internal static async Task<CommandResult> RunAsync(string report, params string[] options)
    {
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        var result = await Command.RunAsync(
            "env",
            [
                "VAULTGRID_BIN=",
                Path.Combine(binaries.FullName, "..", "..", "VaultGrid.Demo", binaries.Name, "VaultGrid.Demo"),
                "--transaction",
                Repository.PathOf("samples", "ethereum-transfer.json"),
                "--out",
                report,
                .. options,
            ]
        );
        Assert.True(result.ExitCode == 0, $"the demo ended with {result.ExitCode}:\n{result.Output}\n{result.Error}");
        return result;
    }
}
