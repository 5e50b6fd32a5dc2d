using System.Diagnostics;

namespace VaultGrid.Sdk.Tests;

/// <summary>A Hardhat node on the loopback. It ends with this process at the latest.</summary>
internal sealed class Hardhat(string fork, ulong chainId) : IAsyncDisposable
{
    private static readonly string Folder = Repository.PathOf("eng", "hardhat");

    private readonly Process _process = Process.Start(
        new ProcessStartInfo("node", [Path.Combine(Folder, "serve.mjs"), "0", fork, $"{chainId}"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        }
    )!;

    public static bool IsInstalled => Directory.Exists(Path.Combine(Folder, "node_modules", "hardhat"));

    public async Task<NodeRpc> ConnectAsync()
    {
        while (await _process.StandardOutput.ReadLineAsync(Cancel) is { } line)
        {
            if (line.StartsWith("http://127.0.0.1:", StringComparison.Ordinal))
                return new(new Uri(line));
        }

        throw new InvalidOperationException("Hardhat ended at its start: run 'eng/setup test'");
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }
}
