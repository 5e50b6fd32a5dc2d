using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Benchmarks;

/// <summary>The watcher on made-up blocks of Base's size, so that no node's tracing is what is timed.</summary>
internal static class BusyChainRows
{
    public const string Processor = "deposit watcher, processor time of a busy block";
    public const string Behind = "deposit watcher, a new deposit while 10,000 blocks behind";
    private const string Reading = "reading a busy block's bytes once with Utf8JsonReader";
    private const string AtHead = "deposit watcher, a new deposit with no block behind";
    private const string Account = "busy";

    public static async Task MeasureAsync(Report report, Effort effort, string folder, CancellationToken cancellationToken)
    {
        using var node = new BusyNode();
        Progress.Say($"deposits: made-up blocks of {AnswersOf(node.Block).Sum(answer => answer.Length) / 1e6:0.0} MB");

        // What runs once for each block is compiled for good only after hundreds of them, and the compiler's time would count.
        var rounds = await ReadAsync(effort, node, folder, cancellationToken)
            .Skip(effort.WarmUps)
            .Take(effort.Rounds)
            .ToListAsync(cancellationToken);
        report.Add(Reading, "ms", Sample.Of(rounds.Select(round => round.Reader)));
        report.Add(Processor, "ms", Sample.Of(rounds.Select(round => round.Watcher)), Reading);
        await MeasureWaitAsync(report, effort, node, cancellationToken);
    }

    /// <summary>Rounds for a comparison.</summary>
    public static async IAsyncEnumerable<Row[]> RoundsAsync(Effort effort, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var node = new BusyNode();
        var folder = Directory.CreateTempSubdirectory("vg-watcher-");
        try
        {
            await foreach (var (watcher, reader) in ReadAsync(effort, node, folder.FullName, cancellationToken))
                yield return [new(Processor, "ms", watcher, Peer: Reading, PeerValue: reader)];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static BusyBlock.Answer[] AnswersOf(BusyBlock block) => [block.Whole, block.Receipts, block.Traces];

    // All that this process does for a block, less what the node does: calls, parsing, look-ups, balances, commits and collections.
    private static async IAsyncEnumerable<(double Watcher, double Reader)> ReadAsync(
        Effort effort,
        BusyNode node,
        string folder,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var settings = ChainSettings.Evm(BusyNode.ChainId, node.Url);
        var clock = new HurriedClock();
        using var chains = new WalletChains(new Dictionary<string, ChainSettings> { [Account] = settings }, clock);
        await using var tables = new SqliteWalletTables(Path.Combine(folder, "busy.db"));
        var addresses = Enumerable
            .Range(1, 9_999)
            .Select(_ => BareWatcher.NewAddress())
            .Append(EthereumAddress.Parse(BusyBlock.Payee).Value);
        var watcher = await BareWatcher.OpenAsync(tables, chains.All[0], addresses, cancellationToken);
        var bytes = AnswersOf(node.Block).Select(answer => answer.Write(node.Mine(0), new byte[answer.Length]).ToArray()).ToList();

        var blocks = effort.IsQuick ? 4 : 100;
        for (var round = 1; ; round++)
        {
            var started = Environment.CpuUsage.TotalTime - node.Used;
            for (var block = 0; block < blocks; block++)
            {
                node.Mine(1);
                clock.Skip(settings.PollInterval);
                await watcher.StepAsync(cancellationToken);
            }

            var (watched, reading) = (Environment.CpuUsage.TotalTime - node.Used - started, ThreadClock.Now());
            for (var block = 0; block < blocks; block++)
                bytes.ForEach(ReadOnce);
            var read = ThreadClock.Now() - reading;

            // It began at the final block, two below the head.
            await watcher.RequireAsync((round * blocks) + 2, cancellationToken);
            yield return (watched.TotalMilliseconds / blocks, read.TotalMilliseconds / blocks);
        }
    }

    private static void ReadOnce(byte[] answer)
    {
        var reader = new Utf8JsonReader(answer);
        while (reader.Read()) { }
    }

    // Through a silo and its relay, with the default poll interval. Each round behind adds 10,000 blocks while the last are being read.
    private static async Task MeasureWaitAsync(Report report, Effort effort, BusyNode node, CancellationToken cancellationToken)
    {
        var settings = ChainSettings.Evm(BusyNode.ChainId, node.Url);
        settings.ReconcileEvery = TimeSpan.Zero;
        var options = new LocalGridOptions { Nodes = 1, OneCallerForMany = true }.WithChain(Account, settings);
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, cancellationToken);
        var wallet = grid.Client.Wallet;
        var opening = new AccountOpening
        {
            Name = Account,
            Chain = Account,
            OwnKey = BusyBlock.Payee,
        };
        if (
            (
                (await wallet.OpenAccountAsync(opening, cancellationToken)).Refusal
                ?? (await wallet.WatchAsync(Account, new(), cancellationToken)).Refusal
            ) is
            { } refusal
        )
            throw new BenchmarkException(refusal.Detail);

        report.Add(AtHead, "ms", await SampleAsync(behind: 0));
        report.Add(Behind, "ms", await SampleAsync(behind: 10_000), AtHead);

        async Task<Sample> SampleAsync(int behind)
        {
            var times = new List<double>();
            for (var round = 0; round <= effort.Rounds; round++)
            {
                // A deposit comes halfway between two looks, on average.
                await Task.Delay(settings.PollInterval / 2, cancellationToken);
                times.Add(await UntilSeenAsync(wallet, node.Mine(behind + 1), cancellationToken));
            }

            return Sample.Of(times.Skip(1));
        }
    }

    private static async Task<double> UntilSeenAsync(IWallet wallet, long block, CancellationToken cancellationToken)
    {
        var (started, query) = (Stopwatch.GetTimestamp(), new DepositQuery { State = DepositStates.Seen });
        while (!(await wallet.ListDepositsAsync(Account, query, cancellationToken)).Value.Items.Any(deposit => deposit.Block == block))
        {
            if (Stopwatch.GetElapsedTime(started) > TimeSpan.FromMinutes(1))
                throw new BenchmarkException("a new deposit was not seen within a minute");
            await Task.Delay(20, cancellationToken);
        }

        return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
    }

    // Lets a poll interval pass without waiting for it, so that each block takes the calls that it takes in a silo.
    private sealed class HurriedClock : TimeProvider
    {
        private long _skipped;

        public void Skip(TimeSpan time) => _skipped += (long)(time.TotalSeconds * TimestampFrequency);

        public override long GetTimestamp() => base.GetTimestamp() + _skipped;
    }
}
