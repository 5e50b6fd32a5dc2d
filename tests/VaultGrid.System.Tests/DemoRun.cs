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
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        Result = await Command.RunAsync(
            "env",
            [
                "VAULTGRID_BIN=",
                Path.Combine(binaries.FullName, "..", "..", "VaultGrid.Demo", binaries.Name, "VaultGrid.Demo"),
                "--transaction",
                Repository.PathOf("samples", "ethereum-transfer.json"),
                "--out",
                Report,
            ]
        );
        Assert.True(Result.ExitCode == 0, $"the demo ended with {Result.ExitCode}:\n{Result.Output}\n{Result.Error}");
        Root = JsonDocument.Parse(await File.ReadAllBytesAsync(Report)).RootElement;
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }
}
