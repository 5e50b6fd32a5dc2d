namespace VaultGrid.Sdk.Tests;

/// <summary>A project outside the checkout, with the tests of <c>consumer</c> and the package from its tarball.</summary>
public sealed class InstalledPackage : IAsyncLifetime
{
    public static string Source { get; } = Repository.PathOf("src", "sdk", "typescript");

    public string Folder { get; } = Directory.CreateTempSubdirectory("vaultgrid-typescript-").FullName;

    public async ValueTask InitializeAsync()
    {
        foreach (var file in Directory.GetFiles(Repository.PathOf("tests", "VaultGrid.Sdk.Tests", "TypeScript", "consumer")))
            File.Copy(file, Path.Combine(Folder, Path.GetFileName(file)));
        await RunAsync(Source, "npm", "pack", "--pack-destination", Folder);
        var tarball = Directory.GetFiles(Folder, "*.tgz").Single();
        await RunAsync(Folder, "npm", "install", "--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts", tarball);
        foreach (var library in (string[])["@solana", "@solana-program", "litesvm", "tronweb"])
            Directory.CreateSymbolicLink(
                Path.Combine(Folder, "node_modules", library),
                Repository.PathOf("tests", "node_modules", library)
            );
        File.Copy(Repository.PathOf("tests", "independent", "solana-ledger.mjs"), Path.Combine(Folder, "solana-ledger.mjs"));
    }

    public static async Task<string> RunAsync(string folder, params string[] command)
    {
        var result = await Command.RunAsync("timeout", ["600", "env", "npm_config_update_notifier=false", .. command], folder);
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        return result.Output;
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Folder, recursive: true);
        return ValueTask.CompletedTask;
    }
}
