using System.Diagnostics;

namespace VaultGrid.Benchmarks;

/// <summary>What each front end leaves of the SDK's own rate, with a shared ECDSA key (3,1) and 64 callers.</summary>
internal static class FrontEndRows
{
    private const int CallerCount = 64;
    private const string OfDigests = "SDK, shared ECDSA of a digest, 64 callers";
    private const string OfMessages = "SDK, shared ECDSA of an Ethereum message, 64 callers";

    public static async Task MeasureAsync(Report report, Effort effort, AgentSite site, CancellationToken cancellationToken)
    {
        var count = effort.Count(640);
        var (digests, messages) = (
            await site.OpenAsync(AgentSite.Digests, cancellationToken),
            await site.OpenAsync(AgentSite.Messages, cancellationToken)
        );
        using var clients = new FrontEndClients(site, cancellationToken);
        using var token = new Pkcs11Token(Pkcs11Rows.ModuleOf(site), Pkcs11Rows.CurveToken);
        Action[] threads = [.. Enumerable.Range(0, CallerCount).Select(_ => token.Signing(AgentSite.Digests))];
        (string Name, string? Peer, Func<Task<double>> Round)[] rows =
        [
            (OfDigests, null, () => RateAsync(() => EcdsaGridRows.SignAsync(digests, cancellationToken))),
            (NameOf("PKCS#11"), OfDigests, () => Task.Run(() => RateOf(threads, count))),
            (NameOf("KMS"), OfDigests, () => RateAsync(clients.SignByKmsAsync)),
            (OfMessages, null, () =>
                RateAsync(() => EcdsaGridRows.SignAsync(messages, cancellationToken, SigningAlgorithm.EthereumMessage))
            ),
            (NameOf("JSON-RPC"), OfMessages, () => RateAsync(clients.SignByJsonRpcAsync)),
            (NameOf("gRPC"), OfMessages, () => RateAsync(clients.SignByGrpcAsync)),
        ];

        // They take turns, so that a busy machine slows all alike. The first turns warm up.
        var rates = rows.ToDictionary(row => row.Name, _ => new List<double>());
        for (var turn = 0; turn < (effort.WarmUps / 2) + effort.Rounds; turn++)
        {
            foreach (var (name, _, round) in rows)
                rates[name].Add(await round());
        }

        foreach (var (name, peer, _) in rows)
            report.Add(name, "1/s", Sample.Of(rates[name].TakeLast(effort.Rounds)), peer);

        async Task<double> RateAsync(Func<Task> sign) => (await Callers.RunAsync(CallerCount, count, _ => sign())).PerSecond;
    }

    private static string NameOf(string frontEnd) => $"{frontEnd}, shared ECDSA, 64 callers";

    // PKCS#11 blocks, so each caller is a thread.
    private static double RateOf(Action[] callers, int count)
    {
        var (left, started) = (count, Stopwatch.GetTimestamp());
        Task.WaitAll(
            callers.Select(sign =>
                Task.Factory.StartNew(() => Repeat(sign), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            )
        );
        return count / Stopwatch.GetElapsedTime(started).TotalSeconds;

        void Repeat(Action sign)
        {
            while (Interlocked.Decrement(ref left) >= 0)
                sign();
        }
    }
}
