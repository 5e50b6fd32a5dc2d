namespace VaultGrid.Sdk.Tests;

/// <summary>The chains of the nodes that <c>make conformance</c> names, or else of Hardhat and litecoind, as far as installed.</summary>
public sealed class ConformanceChains : IAsyncDisposable
{
    private readonly Stack<IAsyncDisposable> _started = new();

    public DevelopmentChain? Evm { get; private set; }

    public DevelopmentChain? NextFork { get; private set; }

    public RegtestChain? Bitcoin { get; private set; }

    public async Task OpenAsync()
    {
        if (Setting("EVM") is { } evm)
            Evm = Keep(await DevelopmentChain.OpenAsync(new NodeRpc(new Uri(evm))));
        if (Setting("BITCOIN") is { } bitcoin)
            Bitcoin = await RegtestChain.OpenAsync(new NodeRpc(new Uri(bitcoin), Setting("CREDENTIALS")));
        if (Evm is null && Bitcoin is null)
            await StartNodesAsync();
    }

    public async ValueTask DisposeAsync()
    {
        while (_started.TryPop(out var part))
            await part.DisposeAsync();
    }

    private static string? Setting(string name) =>
        Environment.GetEnvironmentVariable($"VAULTGRID_CONFORMANCE_{name}") is { Length: > 0 } value ? value : null;

    private async Task StartNodesAsync()
    {
        if (Hardhat.IsInstalled)
        {
            var today = Keep(new Hardhat("osaka", DevelopmentChain.GethId));
            var next = Keep(new Hardhat("amsterdam", DevelopmentChain.HardhatId));
            Evm = await DevelopmentChain.OpenAsync(await today.ConnectAsync());
            NextFork = await DevelopmentChain.OpenAsync(await next.ConnectAsync());
        }

        // Bitcoin Core's defaults from 29.1 on, and before: 0.1 and 1 sat/vB.
        RegtestNode[] nodes = [Litecoind("0.000001"), Litecoind("0.00001")];
        await Task.WhenAll(nodes.Select(node => node.InitializeAsync().AsTask()));
        if (nodes[0].IsInstalled)
            Bitcoin = await RegtestChain.OpenAsync([.. nodes.Select(node => new NodeRpc(node.Url, node.CookieFile))]);
    }

    private RegtestNode Litecoind(string rate) =>
        Keep(new RegtestNode { Options = [$"-minrelaytxfee={rate}", $"-incrementalrelayfee={rate}", "-blockmintxfee=0"] });

    private T Keep<T>(T part)
        where T : IAsyncDisposable
    {
        _started.Push(part);
        return part;
    }
}
