using System.Diagnostics;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A watcher's whole step for one block of anvil: reading and tracing it, finding its 100 deposits of the coin and of a token, storing them
/// with their events in SQLite, and making an earlier block's final. Two watchers with databases of their own read the same blocks.
/// </summary>
internal static class WatcherRows
{
    public const string Many = "deposit watcher, a block with 100,000 watched addresses";
    private const string Few = "deposit watcher, a block with 1,000 watched addresses";
    private const int DepositsInBlock = 100;
    private const int WarmUps = 3;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say("deposits: a chain, and two watchers");
        var folder = Directory.CreateTempSubdirectory("vg-watcher-");
        try
        {
            await MeasureAsync(report, blocks: 3 * effort.Rounds, folder.FullName, cancellationToken);
            await BusyChainRows.MeasureAsync(report, effort, folder.FullName, cancellationToken);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task MeasureAsync(Report report, int blocks, string folder, CancellationToken cancellationToken)
    {
        await using var chain = await LocalChain.StartAsync(folder, cancellationToken: cancellationToken);
        var (token, settings) = (await chain.DeployTokenAsync("USDC", 6, cancellationToken), chain.Settings());
        var payer = EthereumAddress.Parse((await chain.CallAsync("eth_accounts"))[0].GetString()).Value;
        await chain.MintAsync(token, payer, ulong.MaxValue, cancellationToken);
        await chain.AutomineAsync(false, cancellationToken);
        settings.Tokens[token.Symbol] = new TokenSettings { Address = token.Contract!.Value.ToString(), Decimals = token.Decimals };
        settings.PollInterval = TimeSpan.FromTicks(1);
        using var chains = new WalletChains(new Dictionary<string, ChainSettings> { ["local"] = settings }, TimeProvider.System);

        var addresses = Enumerable.Range(0, 100_000).Select(_ => BareWatcher.NewAddress()).ToList();
        await using var fewTables = new SqliteWalletTables(Path.Combine(folder, "few.db"));
        await using var manyTables = new SqliteWalletTables(Path.Combine(folder, "many.db"));
        Side[] sides =
        [
            new(await BareWatcher.OpenAsync(fewTables, chains.All[0], addresses[..1000], cancellationToken)),
            new(await BareWatcher.OpenAsync(manyTables, chains.All[0], addresses, cancellationToken)),
        ];
        for (var block = 0; block < WarmUps + blocks; block++)
        {
            foreach (var (at, payee) in addresses.Skip(block % 10 * DepositsInBlock).Take(DepositsInBlock).Index())
            {
                var call = EvmCall.Transfer(payer, payee, at % 2 == 0 ? token : settings.Assets()[0], 1).ToJson();
                call["gas"] = "0x20000";
                await chain.CallAsync("eth_sendTransaction", call);
            }

            // They take turns at being first, since the node may be quicker the second time.
            await chain.MineAsync(1, cancellationToken);
            await sides[block % 2].StepAsync(cancellationToken);
            await sides[1 - (block % 2)].StepAsync(cancellationToken);
        }

        report.Add(Few, "ms", await sides[0].SampleAsync(cancellationToken));
        report.Add(Many, "ms", await sides[1].SampleAsync(cancellationToken), Few);
    }

    private sealed class Side(BareWatcher watcher)
    {
        private readonly List<double> _times = [];

        public async Task StepAsync(CancellationToken cancellationToken)
        {
            var started = Stopwatch.GetTimestamp();
            await watcher.StepAsync(cancellationToken);
            _times.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        public async Task<Sample> SampleAsync(CancellationToken cancellationToken)
        {
            await watcher.RequireAsync(_times.Count * DepositsInBlock, cancellationToken);
            return Sample.Of(_times.Skip(WarmUps));
        }
    }
}
