using System.Collections.Concurrent;
using VaultGrid.Cli.Grids;
using VaultGrid.Cli.Running;
using VaultGrid.Client;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>What <c>grid up</c> leaves in its directory, without a chain. Each shape is made once in a run, and kept in memory.</summary>
internal static class StoredGrids
{
    private static readonly ConcurrentDictionary<GridShape, Lazy<Task<DirectorySnapshot>>> Snapshots = new();

    public static KeyId Key { get; } = KeyId.Parse("treasury");

    public static async Task CopyAsync(GridShape shape, string directory)
    {
        var snapshot = await Snapshots.GetOrAdd(shape, asked => new(() => StoreAsync(asked))).Value;
        snapshot.WriteTo(Directory.CreateDirectory(directory));
    }

    private static async Task<DirectorySnapshot> StoreAsync(GridShape shape)
    {
        var directory = Directory.CreateTempSubdirectory("vg-stored-");
        try
        {
            // Other tests may wait for this grid, so the first one's cancellation doesn't end it.
            await MakeAsync(shape.In(directory.FullName), CancellationToken.None);
            return new DirectorySnapshot(directory);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private static async Task MakeAsync(LocalGridOptions options, CancellationToken cancellationToken)
    {
        await using var grid = await LocalVaultGrid.BringUpAsync(options, Key, TimeProvider.System, cancellationToken);
        var ceremony = grid.Ceremony;
        File.Copy(Repository.PathOf("samples", "ethereum-transfer.json"), Path.Combine(ceremony.Directory, "transfer.json"));

        var pinning = new GridVerifier(grid.Client, GridPins.Open(ceremony.PinsFile).Value, new(ceremony.Trusted()), TimeProvider.System);
        foreach (var cluster in grid.Clusters)
            _ = (await pinning.GetClusterAsync(cluster, cancellationToken)).Value;

        if (options.Custody == KeyCustody.Shared)
        {
            using var run = new Invocation(CommandLine.Root("grid").Parse("grid up"), cancellationToken);
            await LocalBackup.MakeAsync(run, grid, Key);
        }
    }
}
