using System.Runtime.CompilerServices;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Stores with steps beside them (<c>frozen/</c>). Format 4: a key that the file has, two that were added, a mark of the audit log. Format
/// 9: a cluster's key that was added, and a limit that was drawn on. Format 10: its tally. Every later version reads both files.
/// </summary>
public sealed class FrozenStepsTests
{
    [Theory, InlineData(StoreFormat.Steps), InlineData(StoreFormat.Changes), InlineData(StoreFormat.Tallies)]
    public async Task A_store_is_read_with_its_steps(uint format)
    {
        var expected = await File.ReadAllTextAsync(Frozen($"store-{format}.txt"), TestContext.Current.CancellationToken);
        Assert.Equal(expected, Describe(Frozen, format));
    }

    /// <summary>Writes the frozen files anew: when a format is added, never to make a test pass.</summary>
    [Fact(Explicit = true)]
    public async Task Freeze_format_4()
    {
        await using var grid = await SharedGrid.StartAsync();
        foreach (var kind in (KeyKind[])[KeyKind.Taproot, KeyKind.FrostSecp256k1, KeyKind.Bls])
            await grid.Generate(kind, policy: grid.Policy(kind, $"held-{kind.Name()}")).RunAsync();
        await FreezeAsync(grid.Enclaves.Store("1/1"), StoreFormat.Steps);
    }

    /// <inheritdoc cref="Freeze_format_4"/>
    [Fact(Explicit = true)]
    public async Task Freeze_format_10()
    {
        var time = new ManualTime();
        using var store = new TestStore(time);
        var node = store.Start(new TestGrid(time.GetUtcNow().AddDays(-1)) { Now = time.GetUtcNow() });
        var limited = await LargeStoreTests.FillAsync(node);
        Assert.Null(node.Inside.Ask(limited, Ruled.Pay(20, 0), Ruled.People(node.Grid, 2)));
        Assert.Null(node.Inside.Ask(limited, Ruled.Pay(20, 1), Ruled.People(node.Grid, 2)));
        await FreezeAsync(store, StoreFormat.Tallies);
    }

    private static async Task FreezeAsync(TestStore store, uint format)
    {
        store.Stop();
        File.Copy(store.StoreFile, Source($"store-{format}.sealed"), overwrite: true);

        // Without the zeros behind the last record.
        var steps = await File.ReadAllBytesAsync(StoreFiles.StepsOf(store.StoreFile));
        await File.WriteAllBytesAsync(Source($"steps-{format}.sealed"), steps[..(steps.AsSpan().LastIndexOfAnyExcept((byte)0) + 1)]);
        File.Copy(store.KeyFile, Source($"store-{format}.key"), overwrite: true);
        await File.WriteAllTextAsync(Source($"store-{format}.txt"), Describe(name => Source(name), format));
    }

    private static string Describe(Func<string, string> pathOf, uint format)
    {
        var (store, steps, keyFile) = (pathOf($"store-{format}.sealed"), pathOf($"steps-{format}.sealed"), pathOf($"store-{format}.key"));
        var folder = Directory.CreateTempSubdirectory("vg-frozen-");
        try
        {
            var path = Path.Combine(folder.FullName, "store.sealed");
            File.Copy(store, path);
            File.Copy(steps, StoreFiles.StepsOf(path));

            // A copy: checked-out files are readable to others, which a sealing key may not be.
            using var adapter = new SoftwareAdapter(KeyFileSecret.Read(SecretFiles.Write(File.ReadAllBytes(keyFile))).Value);
            var (files, state) = StoreFiles.Open(path, adapter, StoreLayout.Fresh, null).Value;
            files.Dispose();
            List<string> lines =
            [
                $"node {state.Node}",
                $"version {state.Version}",
                $"part {state.VersionedPart}",
                $"audit {state.Audit.Number}",
            ];
            foreach (var key in state.Keys.All)
            {
                var share = key.Material is Share ? $": {key.Shared!.State} {key.Shared.VersionHash}" : "";
                lines.Add($"key {key.Birth.KeyId} {key.Birth.Kind.Name()} {key.Hash}{share}");
                key.Close();
            }

            return string.Join('\n', [.. lines, ""]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string Frozen(string name) => Path.Combine(AppContext.BaseDirectory, "frozen", name);

    private static string Source(string name, [CallerFilePath] string path = "") =>
        Path.Combine(Path.GetDirectoryName(path)!, "..", "frozen", name);
}
