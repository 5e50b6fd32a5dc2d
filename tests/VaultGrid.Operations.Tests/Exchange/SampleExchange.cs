using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.Data.Sqlite;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>
/// The sample backend as a process, with its API in plain HTTP and its webhook receiver behind TLS, both on the loopback.
/// </summary>
internal sealed class SampleExchange : IAsyncDisposable
{
    private static readonly JsonSerializerOptions Settable = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private readonly string _folder;
    private readonly HttpClient _api = new(new SocketsHttpHandler { UseProxy = false });
    private Process? _process;

    public SampleExchange(string folder)
    {
        _folder = folder;
        var token = RandomNumberGenerator.GetHexString(32);
        File.WriteAllText(TokenFile, token);
        EarlierLedger.Create(LedgerFile);
        (_api.BaseAddress, _api.DefaultRequestHeaders.Authorization) = (Address, new("Bearer", token));

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=exchange", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddHours(-1), now.AddDays(1));
        File.WriteAllText(CertificateFile, certificate.ExportCertificatePem());
        File.WriteAllText(In("tls.key"), key.ExportPkcs8PrivateKeyPem());
    }

    public Uri Address { get; } = new($"http://127.0.0.1:{Testing.FreePort.Take()}/");

    public Uri Webhook { get; } = new($"https://127.0.0.1:{Testing.FreePort.Take()}/webhook");

    public string TokenFile => In("token");

    public string LedgerFile => In("ledger.db");

    public string CertificateFile => In("tls.pem");

    /// <summary>Until this file exists, the receiver fails.</summary>
    public string WebhookSecretFile => In("webhook-secret");

    public string Log => string.Join('\n', File.ReadLines(In("exchange.log")).TakeLast(40));

    /// <summary>A program that is built beside these tests.</summary>
    public static string Built(string project, string program)
    {
        var home = new DirectoryInfo(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));
        return Path.Combine(home.Parent!.Parent!.FullName, project, home.Name, program);
    }

    public void Configure(LocalVaultGrid grid, Uri relay, object accounts)
    {
        var client = new
        {
            Address = relay,
            grid.Ceremony.AuthoritiesFile,
            grid.Ceremony.PinsFile,
            CertificateFile = grid.Ceremony.ClientCertificateFile,
            KeyFile = grid.Ceremony.ClientKeyFile,
            grid.Ceremony.PassphraseFile,
        };
        var settings = new
        {
            Urls = $"{Address};{Webhook.GetLeftPart(UriPartial.Authority)}",
            Kestrel = new { Certificates = new { Default = new { Path = CertificateFile, KeyPath = In("tls.key") } } },
            VaultGrid = new { Client = client },
            Exchange = new
            {
                Ledger = LedgerFile,
                TokenFile,
                WebhookSecretFile,
                SweepEvery = "00:00:01",
                Accounts = accounts,
            },
        };
        File.WriteAllText(In("exchange.json"), JsonSerializer.Serialize(settings, Settable));
    }

    /// <summary>How many entries of its ledger have an id that fits a glob.</summary>
    public long CountEntries(string pattern)
    {
        using var connection = new SqliteConnection($"Data Source={LedgerFile};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = new SqliteCommand("SELECT count(*) FROM entry WHERE id GLOB @pattern", connection);
        command.Parameters.AddWithValue("@pattern", pattern);
        return (long)command.ExecuteScalar()!;
    }

    /// <summary>Starts it. One that runs is killed first.</summary>
    public async Task RestartAsync()
    {
        await KillAsync();
        string[] arguments =
        [
            "-c",
            "exec \"$0\" --config exchange.json >> exchange.log 2>&1",
            Built("VaultGrid.Exchange", "sample-exchange"),
        ];
        _process = Process.Start(new ProcessStartInfo("sh", arguments) { WorkingDirectory = _folder });
    }

    public async Task KillAsync()
    {
        if (_process is null)
            return;
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _process = null;
    }

    public async Task<JsonNode> GetAsync(string path) => (await CallAsync(HttpMethod.Get, path, null)).Body!;

    public Task<(HttpStatusCode Status, JsonNode? Body)> PostAsync(string path, object? body = null) =>
        CallAsync(HttpMethod.Post, path, body);

    public async ValueTask DisposeAsync()
    {
        _api.Dispose();
        await KillAsync();
    }

    private string In(string name) => Path.Combine(_folder, name);

    // As its front end would: a call is repeated while the backend starts or the grid is away.
    private async Task<(HttpStatusCode Status, JsonNode? Body)> CallAsync(HttpMethod method, string path, object? body)
    {
        var (status, last) = (default(HttpStatusCode), "");
        await Wait.UntilAsync(() => $"{method} {path}: {last}", IsAnsweredAsync, ExchangeSite.Patience, TimeSpan.FromMilliseconds(200));
        return (status, JsonNode.Parse(last));

        async Task<bool> IsAnsweredAsync()
        {
            Assert.False(_process!.HasExited, _process.HasExited ? Log : null);
            try
            {
                using var request = new HttpRequestMessage(method, path) { Content = body is null ? null : JsonContent.Create(body) };
                using var answer = await _api.SendAsync(request);
                (status, last) = (answer.StatusCode, await answer.Content.ReadAsStringAsync());
                Assert.True(status != HttpStatusCode.InternalServerError, answer.IsSuccessStatusCode ? null : Log);
                return status != HttpStatusCode.ServiceUnavailable;
            }
            catch (HttpRequestException failure)
            {
                last = failure.Message;
                return false;
            }
        }
    }
}
