using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace VaultGrid.Grains.Tests;

/// <content>Sites that are copied from one that was built once: the primes of a dealt key cost several times what a start does.</content>
internal sealed partial class VaultSite
{
    private static readonly ConcurrentDictionary<int, Lazy<Task<Original>>> Originals = new();

    /// <summary>The key that <see cref="StartWithDealtKeyAsync"/> found in place.</summary>
    public KeyStatus Dealt { get; private set; } = null!;

    /// <summary>Starts clusters of one node on SQLite, any two of which sign with <see cref="Dealt"/>.</summary>
    public static async Task<VaultSite> StartWithDealtKeyAsync(
        int clusters,
        Action<IServiceCollection>? configure = null,
        params (string Key, string Value)[] settings
    )
    {
        var original = await Originals.GetOrAdd(clusters, _ => new(() => BuildOriginalAsync(clusters))).Value;

        // Each world of the loop begins at the same instant, before the original was built.
        await Wait.UntilAsync("the original lies in the past", () => TestClock.Now > original.Built);
        var site = Unstarted(clusters, nodes: 1, original.Admins, configure, settings);
        await OrDisposeAsync(site, async () =>
        {
            original.Files.WriteTo(site._directory);
            await site.StartAllAsync();
            site.Dealt = (await site.Grid.GetKeyAsync(Cluster, original.Key, Cancellation)).Value;
        });
        return site;
    }

    private static async Task<Original> BuildOriginalAsync(int clusters)
    {
        await using var site = await StartClustersAsync(clusters, nodes: 1, null, ("VaultGrid:Grains:Sessions:Presign", "0"));
        var key = await site.DealAsync(threshold: 2);
        await site.StopSiloAsync();
        foreach (var enclave in site.Enclaves)
            await enclave.KillAsync();
        return new Original(site.Admins, key.KeyId, new DirectorySnapshot(site._directory), TestClock.Now);
    }

    private sealed record Original(TestGrid Admins, KeyId Key, DirectorySnapshot Files, DateTimeOffset Built);
}
