using System.Diagnostics;
using System.Net;

namespace VaultGrid.Demo;

/// <summary>
/// <c>openssl s_server</c> or <c>s_client</c> on the loopback. Its key stands on its command line, which is good for keys that protect
/// nothing.
/// </summary>
public sealed class OpenSslPeer : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly Process _process;

    private OpenSslPeer(string[] arguments) =>
        _process = Process.Start(
            new ProcessStartInfo("openssl", arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;

    public static OpenSslPeer Server(params string[] options) => new(["s_server", "-accept", "127.0.0.1:0", "-naccept", "1", .. options]);

    public static OpenSslPeer Client(IPEndPoint server, params string[] options) =>
        new(["s_client", "-connect", server.ToString(), .. options]);

    public static string[] Psk(string identity, SecretBytes key)
    {
        var bytes = new byte[key.Length];
        key.CopyTo(bytes);
        return ["-psk_identity", identity, "-psk", Convert.ToHexStringLower(bytes)];
    }

    public async Task<IPEndPoint> ListeningAsync() => IPEndPoint.Parse(await HearAsync("ACCEPT "));

    public Task SayAsync(string line) => _process.StandardInput.WriteLineAsync(line);

    /// <summary>The rest of the next line of its output that begins so.</summary>
    public async Task<string> HearAsync(string beginning)
    {
        while (await _process.StandardOutput.ReadLineAsync().WaitAsync(Patience) is { } line)
            if (line.StartsWith(beginning, StringComparison.Ordinal))
                return line[beginning.Length..];
        throw new IOException($"openssl ended without saying '{beginning}': {await _process.StandardError.ReadToEndAsync()}");
    }

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }
}
