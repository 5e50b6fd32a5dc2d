using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.Testing;

/// <summary>
/// A node with a chain of its own, on this machine's loopback alone: Debian's litecoind, a fork of Bitcoin Core 0.21, or the Bitcoin
/// Knots that <c>VAULTGRID_BITCOIND</c> names. Litecoin's addresses have other prefixes, so tests give a node scripts and descriptors.
/// </summary>
public sealed class RegtestNode : IAsyncLifetime
{
    private static readonly string? Knots = Environment.GetEnvironmentVariable("VAULTGRID_BITCOIND") is { Length: > 0 } path ? path : null;
    private static readonly string Program = Knots ?? "litecoind";

    private readonly string _folder = Directory.CreateTempSubdirectory("vg-regtest-").FullName;
    private readonly int _port = FreePort.Take();
    private readonly HttpClient _http = new();
    private Process? _node;

    /// <summary>True for a current node, whose wallets have descriptors.</summary>
    public static bool IsCurrent => Knots is not null;

    /// <summary>The method that has a wallet watch scripts, and search for their coins.</summary>
    public static string ImportMethod => IsCurrent ? "importdescriptors" : "importmulti";

    public Uri Url => new($"http://127.0.0.1:{_port}/");

    /// <summary>The file with its <c>user:password</c>.</summary>
    public string CookieFile => Path.Combine(_folder, "regtest", ".cookie");

    public bool IsInstalled => _node is not null;

    /// <summary>More options to start it with.</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    public async ValueTask InitializeAsync()
    {
        if (
            !IsCurrent
            && !(Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Any(path => File.Exists(Path.Combine(path, Program)))
        )
            return;
        string[] arguments =
        [
            "-regtest",
            $"-datadir={_folder}",
            "-listen=0",
            "-connect=0",
            "-dnsseed=0",
            "-rpcbind=127.0.0.1",
            "-rpcallowip=127.0.0.1",
            $"-rpcport={_port}",
            "-fallbackfee=0.0001",
            "-printtoconsole=0",
            // On regtest alone, a node checks its whole index after each block and its whole pool after each transaction.
            "-checkblockindex=0",
            "-checkmempool=0",
            // Knots is to pass on what Core does. What Litecoin has beyond Bitcoin would begin at block 432.
            .. IsCurrent ? ["-corepolicy"] : (string[])["-mempoolreplacement=1", "-vbparams=mweb:9999999999:9999999999"],
            .. Options,
        ];
        _node = Process.Start(Program, arguments);
        await Wait.UntilAsync($"{Program} answers", AnswersAsync, TimeSpan.FromMinutes(1), TimeSpan.FromMilliseconds(100));

        async Task<bool> AnswersAsync()
        {
            Assert.False(_node.HasExited, $"{Program} ended at its start");

            // The node writes the cookie before it answers, and says so while it starts.
            if (!File.Exists(CookieFile))
                return false;
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
                "Basic",
                Convert.ToBase64String(Encoding.ASCII.GetBytes(await File.ReadAllTextAsync(CookieFile)))
            );
            return (await AskAsync("", "getblockcount")).Error is null;
        }
    }

    /// <summary>Stops it as its operator would, and starts it again.</summary>
    public async Task RestartAsync()
    {
        await CallAsync("", "stop");
        await _node!.WaitForExitAsync();
        _node.Dispose();
        await InitializeAsync();
    }

    /// <summary>Skips the test where there is no node.</summary>
    public void Need() => Assert.SkipUnless(IsInstalled, $"{Program} is not installed (eng/setup test)");

    /// <summary>Calls a method of the node, or of one of its wallets.</summary>
    public async Task<JsonElement> CallAsync(string wallet, string method, params JsonNode?[] parameters)
    {
        var (result, error) = await AskAsync(wallet, method, parameters);
        return error is null ? result : throw new InvalidOperationException($"{method}: {error}");
    }

    /// <summary>Mines blocks that pay to a script; their hashes.</summary>
    public async Task<JsonElement> MineAsync(int blocks, ReadOnlyMemory<byte> script) =>
        await CallAsync("", "generatetodescriptor", blocks, $"raw({Convert.ToHexStringLower(script.Span)})");

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        if (_node is not null)
        {
            _node.Kill();
            await _node.WaitForExitAsync();
            _node.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task<(JsonElement Result, string? Error)> AskAsync(string wallet, string method, params JsonNode?[] parameters)
    {
        try
        {
            var body = new JsonObject { ["method"] = method, ["params"] = new JsonArray(parameters) };
            using var answer = await _http.PostAsJsonAsync($"{Url}{(wallet.Length > 0 ? $"wallet/{wallet}" : "")}", body);
            var json = await answer.Content.ReadFromJsonAsync<JsonElement>();
            return json.GetProperty("error") is { ValueKind: not JsonValueKind.Null } error
                ? (default, error.ToString())
                : (json.GetProperty("result"), null);
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonException)
        {
            return (default, failure.Message);
        }
    }
}
