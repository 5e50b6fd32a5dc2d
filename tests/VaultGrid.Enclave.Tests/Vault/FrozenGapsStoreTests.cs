using System.Runtime.CompilerServices;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A store of format 5, whose key has left policies out (<c>frozen/</c>). Every later version reads it and writes the same.
/// </summary>
public sealed class FrozenGapsStoreTests
{
    [Fact]
    public void Store_of_format_5_is_read_with_its_gaps()
    {
        var frozen = Path.Combine(AppContext.BaseDirectory, "frozen", "store-5");
        Assert.Equal(File.ReadAllText($"{frozen}.txt"), Describe(frozen));
    }

    /// <summary>Writes the frozen files anew: when a format is added, never to make a test pass.</summary>
    [Fact(Explicit = true)]
    public async Task Freeze()
    {
        Assert.SkipWhen(Environment.GetEnvironmentVariable("GridMutation") is not null, "it writes into the checkout");
        await using var grid = new ThresholdGrid(clusters: 1);
        await grid.StartAsync();
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        for (var number = 2; number <= 9; number++)
        {
            // Two large policies push the earlier ones out, and two small ones push these out.
            var next = number is 6 or 7 ? policy.NextWithBook() : policy.Next() with { Rules = null, Quorum = number < 4 ? 2 : 1 };
            await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.ChangePolicy(key, policy, next), next.ToUtf8()));
            policy = next;
        }

        var store = grid.Store("1/1");
        store.Stop();
        var frozen = Source();
        File.Copy(store.StoreFile, $"{frozen}.sealed", overwrite: true);
        File.Copy(store.KeyFile, $"{frozen}.key", overwrite: true);
        await File.WriteAllTextAsync($"{frozen}.txt", Describe(frozen), TestContext.Current.CancellationToken);
    }

    private static string Describe(string frozen)
    {
        // A copy: checked-out files are readable to others, which a sealing key may not be.
        using var adapter = new SoftwareAdapter(KeyFileSecret.Read(SecretFiles.Write(File.ReadAllBytes($"{frozen}.key"))).Value);
        var file = File.ReadAllBytes($"{frozen}.sealed");
        var (sealing, state) = StoreSealing.Open(file, adapter, StoreLayout.Fresh).Value;
        sealing.Dispose();
        Assert.Equal(state.VersionedPart, VersionedPart.Hash(state));

        var key = state.Keys.All.Single();
        key.Close();
        string[] lines =
        [
            $"format {StoreHeader.Read(file, out _).Value.Format}",
            $"part {state.VersionedPart}",
            .. key.Policies.All.Select(policy => $"policy {policy.Number} {policy.Hash()}"),
            .. key.Policies.Dropped.Select(hash => $"dropped {hash}"),
        ];
        return string.Join('\n', lines) + '\n';
    }

    private static string Source([CallerFilePath] string path = "") =>
        Path.Combine(Path.GetDirectoryName(path)!, "..", "frozen", "store-5");
}
