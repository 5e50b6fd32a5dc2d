using System.Runtime.InteropServices;

namespace VaultGrid.LocalGrid;

/// <summary>Where Foundry's anvil is on this machine, and how it is started.</summary>
internal static class Anvil
{
    public const string Variable = "VAULTGRID_ANVIL";

    /// <summary>The program that the variable names, else the one that <c>eng/setup</c> installed, else one on the PATH.</summary>
    public static string? Find() =>
        (Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } named ? [named] : Places()).FirstOrDefault(File.Exists);

    public static List<string> Arguments(string directory, int port, LocalChainOptions options)
    {
        // With epochs of one slot, a block is finalised two blocks later instead of 64. Without pruning, old states pile up in the home
        // directory.
        List<string> arguments =
        [
            "--host",
            "127.0.0.1",
            "--port",
            $"{port}",
            "--no-cors",
            "--silent",
            "--chain-id",
            $"{options.ChainId}",
            "--slots-in-an-epoch",
            "1",
            "--prune-history",
            "128",
        ];
        if (options.BlockTime is { } time)
            arguments.AddRange("--block-time", FormattableString.Invariant($"{time.TotalSeconds}"));
        if (options is { BlockTime: not null, MinesAtOnce: true })
            arguments.Add("--mixed-mining");
        if (options.KeepsState)
            arguments.AddRange("--state", Path.Combine(directory, "chain.json"), "--state-interval", "60");
        if (options.Hardfork is { } fork)
            arguments.AddRange("--hardfork", fork);
        return arguments;
    }

    private static IEnumerable<string> Places()
    {
        var package = RuntimeInformation.OSArchitecture == Architecture.Arm64 ? "anvil-linux-arm64" : "anvil-linux-amd64";
        for (var above = new DirectoryInfo(AppContext.BaseDirectory); above is not null; above = above.Parent)
            if (File.Exists(Path.Combine(above.FullName, "VaultGrid.sln")))
                yield return Path.Combine(above.FullName, "eng", "anvil", "node_modules", "@foundry-rs", package, "bin", "anvil");
        foreach (var directory in (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':', StringSplitOptions.RemoveEmptyEntries))
            yield return Path.Combine(directory, "anvil");
    }
}
