using System.Net;
using VaultGrid.Chain.Evm;
using VaultGrid.Dpk;

namespace VaultGrid.Benchmarks;

/// <summary>DPK on a local chain that makes a block for each transaction, beside the published figures.</summary>
internal sealed class DpkRows(Report report, Effort effort, LocalChain chain, LocalRegistry registry, CancellationToken cancellationToken)
{
    private const int Few = 10,
        Many = 100_000,
        WordsOfDevice = 6;
    private const string Fetching = "published: fetching a key, 0.5 s",
        Recorded = "DPK lookup with proof, 10 devices, node's answers recorded";

    // for (n = calldataload(0); n != 0; n--) sstore(~n, ~n). The trie hashes its keys, so any slots give it the shape that entries would.
    private const string FillingCode = "0x6000355b80198055600190038060035700";

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say(LocalChain.IsInstalled ? "DPK on a local chain" : "DPK is left out: it needs anvil, which 'eng/setup chain' installs");
        if (!LocalChain.IsInstalled)
            return;
        var directory = Directory.CreateTempSubdirectory("vg-bench-dpk-");
        try
        {
            using var owner = new LocalAccount(SecretBytes.Random(32));
            await using var chain = await LocalChain.StartAsync(directory.FullName, null, cancellationToken);
            await using var registry = new LocalRegistry(chain, directory.FullName);
            await registry.DeployAsync(owner.Address, cancellationToken);
            await registry.ManageAsync(owner, registry.NewMachine(), cancellationToken);
            await new DpkRows(report, effort, chain, registry, cancellationToken).MeasureAsync();
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private async Task MeasureAsync()
    {
        var devices = Enumerable.Range(0, Few).Select(_ => registry.Install()).ToList();
        foreach (var device in devices)
            _ = await chain.TransactAsync(
                device.Registry.Contract.PayFee(device.Id, device.Wallet, registry.NewMachine().Fee),
                cancellationToken
            );
        var registering = await Callers.RunAsync(1, Few, index => registry.RegisterAsync(devices[index], null, cancellationToken));
        Add(
            "DPK registration without the time of its 3 blocks, p50",
            Sample.Of(registering.Milliseconds[1..]),
            "published: storing a key, 11 to 30 s with its blocks",
            11_000
        );

        var (caller, peer) = (devices[0], devices[1].Id);
        await using var listener = devices[1].Listen(new IPEndPoint(IPAddress.Loopback, 0));
        Add(
            "DPK lookup with proof, warm cache, p50",
            await MedianAsync(() => caller.Registry.LookupAsync(peer, cancellationToken)),
            Fetching,
            500
        );
        Add(
            "DPK lookup with proof from the node, p50",
            await MedianAsync(() => caller.Registry.RefreshAsync(peer, cancellationToken)),
            Fetching,
            500
        );
        report.Add("DPK handshake, p50", "ms", await MedianAsync(() => caller.AgreeAsync(peer, listener.Endpoint, cancellationToken)));

        report.Add(Recorded, "ms", (await RecordedAsync(peer)).Lookup);
        var many = effort.Count(Many);
        await FillAsync((many - Few) * WordsOfDevice);
        var (lookup, proving) = await RecordedAsync(peer);
        report.Add($"DPK lookup with proof, {many:N0} devices", "ms", lookup, Recorded);
        report.Add($"anvil rebuilding its trie for that proof, {many:N0} devices", "ms", new Sample(proving.TotalMilliseconds, 0));
    }

    private void Add(string name, Sample sample, string published, double milliseconds) =>
        report.Add(new Row(name, "ms", sample.Median, sample.Spread, published, milliseconds));

    private async Task<Sample> MedianAsync<T>(Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        List<double> rounds = [];
        while (rounds.Count <= effort.Rounds)
            rounds.Add(
                Sample.Percentile(
                    (
                        await Callers.RunAsync(1, effort.Count(200), async _ => ((await call()).Value as IDisposable)?.Dispose())
                    ).Milliseconds,
                    0.5
                )
            );
        return Sample.Of(rounds.Skip(1));
    }

    private async Task<(Sample Lookup, TimeSpan Proving)> RecordedAsync(DeviceId peer)
    {
        await using var node = await RecordedNode.StartAsync(chain, cancellationToken);
        using var reader = new KeyRegistry(registry.Network with { Nodes = [new Uri(node.Url, "a"), new Uri(node.Url, "b")] });

        // The recording may take longer than a client waits.
        _ = await reader.RefreshAsync(peer, cancellationToken);
        var slowest = await node.SlowestAsync();
        return (
            await MedianAsync(async () => (await reader.RefreshAsync(peer, cancellationToken)).Then(entry => entry.ListedKey())),
            slowest
        );
    }

    private async Task FillAsync(int words)
    {
        const string Gas = "0x400000000";
        var contract = registry.Network.Contract;
        var code = (await chain.Client.CodeAsync(contract, cancellationToken: cancellationToken)).Value;
        var fill = new EvmCall(contract, Abi.Encode((ulong)words)).ToJson();
        fill["gas"] = Gas;
        await chain.AutomineAsync(false, cancellationToken);
        await chain.CallAsync("evm_setBlockGasLimit", Gas);
        await chain.CallAsync("anvil_setCode", contract.ToString(), FillingCode);
        var sent = Hash256.Parse((await chain.CallAsync("eth_sendTransaction", fill)).ToString());
        await chain.MineAsync(1, cancellationToken);
        if ((await chain.Client.StatusAsync(sent, cancellationToken)).Value.Receipt is not { Succeeded: true })
            throw new BenchmarkException("the registry could not be filled");
        await chain.CallAsync("anvil_setCode", contract.ToString(), Hex.Encode(code));
        await chain.MineAsync(1, cancellationToken);
    }
}
