using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace VaultGrid.Benchmarks;

/// <summary>
/// The transit engine of OpenBao or Vault, as fast as it gets: in memory, without TLS, approvals or an audit device. It has no secp256k1,
/// so P-256.
/// </summary>
internal sealed class TransitServer(string name, Process server, HttpClient http) : IDisposable
{
    public string Name => name;

    /// <summary>Starts it with one key; null if neither program is on the PATH.</summary>
    public static async Task<TransitServer?> StartAsync(CancellationToken cancellationToken)
    {
        var (program, name) = Find("bao") is { } bao ? (bao, "OpenBao") : (Find("vault"), "Vault");
        if (program is null)
        {
            Progress.Say("transit: left out, since neither bao nor vault is on the PATH");
            return null;
        }

        Progress.Say($"{name}'s transit engine");
        var (address, token) = (FreeAddress(), RandomNumberGenerator.GetHexString(32));
        var start = new ProcessStartInfo(
            program,
            ["server", "-dev", "-dev-no-store-token", "-log-level=error", $"-dev-listen-address={address}", $"-dev-root-token-id={token}"]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Neither it nor the libraries in it may call out.
            Environment =
            {
                ["CHECKPOINT_DISABLE"] = "1",
                ["OPTOUT_LICENSE_REPORTING"] = "true",
                ["AWS_EC2_METADATA_DISABLED"] = "true",
                ["SNOWFLAKE_DISABLE_PLATFORM_DETECTION"] = "true",
                ["DBUS_SESSION_BUS_ADDRESS"] = "disabled:",
            },
        };
        var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new Uri($"http://{address}/v1/"),
            DefaultRequestHeaders = { { "X-Vault-Token", token } },
        };
        var transit = new TransitServer(name, Process.Start(start)!, http);
        try
        {
            await transit.PrepareAsync(cancellationToken);
            return transit;
        }
        catch
        {
            transit.Dispose();
            throw;
        }
    }

    public Task SignAsync(CancellationToken cancellationToken) =>
        PostAsync("transit/sign/bench", new { input = RandomNumberGenerator.GetBytes(32), prehashed = true }, cancellationToken);

    public async Task SignBatchAsync(int size, CancellationToken cancellationToken)
    {
        var items = Enumerable.Range(0, size).Select(_ => new { input = RandomNumberGenerator.GetBytes(32) });
        var answer = await PostAsync("transit/sign/bench", new { batch_input = items, prehashed = true }, cancellationToken);

        // The engine answers 200 though items have failed.
        if (answer.AsSpan().Count("\"vault:v1:"u8) != size)
            throw new BenchmarkException($"{name} did not sign a whole batch");
    }

    public void Dispose()
    {
        http.Dispose();
        server.Kill();
        server.WaitForExit();
        server.Dispose();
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

    private async Task PrepareAsync(CancellationToken cancellationToken)
    {
        server.BeginErrorReadLine();
        var line = "";
        while (!line.StartsWith("Root Token", StringComparison.Ordinal))
            line = await server.StandardOutput.ReadLineAsync(cancellationToken) ?? throw new BenchmarkException($"{name} did not start");
        await PostAsync("sys/mounts/transit", new { type = "transit" }, cancellationToken);
        await PostAsync("transit/keys/bench", new { type = "ecdsa-p256" }, cancellationToken);
    }

    private async Task<byte[]> PostAsync<T>(string route, T body, CancellationToken cancellationToken)
    {
        using var answer = await http.PostAsJsonAsync(route, body, cancellationToken);
        if (!answer.IsSuccessStatusCode)
            throw new BenchmarkException($"{route} answered {(int)answer.StatusCode}");
        return await answer.Content.ReadAsByteArrayAsync(cancellationToken);
    }
}
