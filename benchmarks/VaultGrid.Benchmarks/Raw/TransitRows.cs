using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace VaultGrid.Benchmarks;

/// <summary>
/// The transit engine of OpenBao or Vault, as fast as it gets: in memory, without TLS, approvals or an audit device. It has no secp256k1,
/// so P-256.
/// </summary>
internal static class TransitRows
{
    public static string Batches(string program) =>
        $"{program} transit P-256 signatures in batches of {BatchRows.Size}, {Signer.Many} callers";

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        var (program, name) = Find("bao") is { } bao ? (bao, "OpenBao") : (Find("vault"), "Vault");
        if (program is null)
        {
            Progress.Say("transit: left out, since neither bao nor vault is on the PATH");
            return;
        }

        Progress.Say($"{name}'s transit engine");
        var (address, token) = (FreeAddress(), RandomNumberGenerator.GetHexString(32));
        using var server = Process.Start(
            new ProcessStartInfo(
                program,
                [
                    "server",
                    "-dev",
                    "-dev-no-store-token",
                    "-log-level=error",
                    $"-dev-listen-address={address}",
                    $"-dev-root-token-id={token}",
                ]
            )
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        try
        {
            server.BeginErrorReadLine();
            while (
                !(
                    await server.StandardOutput.ReadLineAsync(cancellationToken) ?? throw new BenchmarkException($"{program} did not start")
                ).StartsWith("Root Token", StringComparison.Ordinal)
            ) { }

            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
            {
                BaseAddress = new Uri($"http://{address}/v1/"),
                DefaultRequestHeaders = { { "X-Vault-Token", token } },
            };
            await PostAsync(http, "sys/mounts/transit", new { type = "transit" }, cancellationToken);
            await PostAsync(http, "transit/keys/bench", new { type = "ecdsa-p256" }, cancellationToken);
            List<double> idle = [],
                rates = [],
                batched = [];
            for (var round = 0; round <= effort.Rounds; round++)
            {
                rates.Add((await Callers.RunAsync(Signer.Many, effort.Count(5000), SignAsync)).PerSecond);
                batched.Add(
                    (await Callers.RunAsync(Signer.Many, effort.Count(BatchRows.InRound), SignBatchAsync)).PerSecond * BatchRows.Size
                );
                idle.Add(Sample.Percentile((await Callers.RunAsync(1, effort.Count(300), SignAsync)).Milliseconds, 0.5));
            }

            report.Add($"{name} transit P-256 signature over HTTP, {Signer.Many} callers", "1/s", Sample.Of(rates.Skip(1)));
            report.Add($"{name} transit P-256 signature over HTTP, idle caller, p50", "ms", Sample.Of(idle.Skip(1)));
            report.Add(Batches(name), "1/s", Sample.Of(batched.Skip(1)));

            // The engine answers 200 though items have failed.
            async Task SignBatchAsync(int _)
            {
                var items = Enumerable.Range(0, BatchRows.Size).Select(_ => new { input = RandomNumberGenerator.GetBytes(32) });
                using var answer = await http.PostAsJsonAsync(
                    "transit/sign/bench",
                    new { batch_input = items, prehashed = true },
                    cancellationToken
                );
                if ((await answer.Content.ReadAsByteArrayAsync(cancellationToken)).AsSpan().Count("\"vault:v1:"u8) != BatchRows.Size)
                    throw new BenchmarkException($"{name} did not sign a whole batch");
            }

            Task SignAsync(int _) =>
                PostAsync(
                    http,
                    "transit/sign/bench",
                    new { input = RandomNumberGenerator.GetBytes(32), prehashed = true },
                    cancellationToken
                );
        }
        finally
        {
            server.Kill();
        }
    }

    private static string? Find(string program) =>
        Environment
            .GetEnvironmentVariable("PATH")
            ?.Split(Path.PathSeparator)
            .Select(directory => Path.Combine(directory, program))
            .FirstOrDefault(File.Exists);

    private static EndPoint FreeAddress()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener.LocalEndpoint;
    }

    private static async Task PostAsync<T>(HttpClient http, string route, T body, CancellationToken cancellationToken)
    {
        using var answer = await http.PostAsJsonAsync(route, body, cancellationToken);
        if (!answer.IsSuccessStatusCode)
            throw new BenchmarkException($"{route} answered {(int)answer.StatusCode}");
    }
}
