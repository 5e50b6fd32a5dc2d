using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;

namespace VaultGrid.Agent.Tests;

/// <summary>The host's TCP ports, before a front end that echoes.</summary>
public sealed class PortTests : IAsyncDisposable
{
    private const string Token = "0123456789abcdef0123";
    private const string Authorised = $"Host: localhost\r\nAuthorization: Bearer {Token}\r\n";

    private static readonly IPEndPoint Loopback = new(IPAddress.Loopback, 0);

    private readonly string _folder = Directory.CreateTempSubdirectory("ports").FullName;
    private readonly ConcurrentQueue<string> _log = new();
    private readonly ManualTime _time = new();
    private AgentHost? _host;
    private int _answered;

    [Theory, Quick]
    [InlineData(200, Authorised)]
    [InlineData(200, $"Host: [::1]:80\r\nAuthorization: bearer {Token}\r\n")]
    [InlineData(200, "Host: 127.0.0.1:80\r\nAuthorization: Basic bWU6MDEyMzQ1Njc4OWFiY2RlZjAxMjM=\r\n")]
    [InlineData(200, Authorised + "Sec-Fetch-Mode: cors\r\n")]
    [InlineData(401, "Host: localhost\r\n")]
    [InlineData(401, "Host: localhost\r\nAuthorization: Bearer\r\n")]
    [InlineData(401, $"Host: localhost\r\nAuthorization: Bearer {Token}4\r\n")]
    [InlineData(401, $"Host: localhost\r\nAuthorization: Basic {Token}\r\n")]
    [InlineData(401, "Host: localhost\r\nAuthorization: Basic MDEyMzQ1Njc4OWFiY2RlZjAxMjM6\r\n")]
    [InlineData(403, Authorised + "Origin: null\r\n")]
    [InlineData(403, Authorised + "Sec-Fetch-Site: same-origin\r\n")]
    [InlineData(403, Authorised + "Sec-Fetch-Dest: empty\r\n")]
    [InlineData(403, $"Host: localhost.example\r\nAuthorization: Bearer {Token}\r\n")]
    [InlineData(403, $"Host: 127.0.0.1.example\r\nAuthorization: Bearer {Token}\r\n")]
    public async Task Only_a_program_with_the_token_reaches_the_front_end(int status, string headers)
    {
        var answer = await SendAsync(await StartAsync(Echo()), $"POST / HTTP/1.1\r\n{headers}Content-Length: 2\r\n\r\nhi");

        Assert.StartsWith($"HTTP/1.1 {status}", answer, StringComparison.Ordinal);
        Assert.Equal(status == 200 ? 1 : 0, _answered);
    }

    [Theory, Quick]
    [InlineData(405, $"GET / HTTP/1.1\r\n{Authorised}\r\n")]
    [InlineData(413, $"POST / HTTP/1.1\r\n{Authorised}Content-Length: 9\r\n\r\n")]
    [InlineData(413, $"POST / HTTP/1.1\r\n{Authorised}Transfer-Encoding: chunked\r\n\r\n9\r\n123456789\r\n")]
    [InlineData(400, $"POST / HTTP/1.1\r\n{Authorised}Transfer-Encoding: chunked\r\n\r\nzz\r\n")]
    public async Task Wrong_method_or_body_is_refused_without_waiting_for_the_rest(int status, string request)
    {
        var answer = await SendAsync(await StartAsync(Echo() with { BodyLimit = 8 }), request);

        Assert.StartsWith($"HTTP/1.1 {status}", answer, StringComparison.Ordinal);
        Assert.Equal(0, _answered);
    }

    [Fact, Quick]
    public async Task Body_of_the_largest_size_arrives_whole()
    {
        var body = RandomNumberGenerator.GetBytes(Echo().BodyLimit);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        client.DefaultRequestHeaders.Authorization = new("Bearer", Token);

        using var answer = await client.PostAsync(await StartAsync(Echo()), new ByteArrayContent(body));

        Assert.Equal(body, await answer.Content.ReadAsByteArrayAsync());
    }

    [Fact, Quick]
    public async Task Front_end_with_credentials_of_its_own_needs_no_token_and_takes_no_web_page()
    {
        var address = await StartAsync(Echo() with { ChecksCredentials = true });
        const string Head = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n";

        Assert.StartsWith("HTTP/1.1 200", await SendAsync(address, Head + "\r\n"), StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 403", await SendAsync(address, Head + "Origin: null\r\n\r\n"), StringComparison.Ordinal);
    }

    [Fact, Quick]
    public async Task Fault_is_logged_by_its_type_alone()
    {
        var address = await StartAsync(new HttpFrontEnd("test", Loopback, (_, _) => throw new FormatException("a secret")));

        Assert.StartsWith(
            "HTTP/1.1 500",
            await SendAsync(address, $"POST / HTTP/1.1\r\n{Authorised}Content-Length: 0\r\n\r\n"),
            StringComparison.Ordinal
        );
        Assert.Equal("warning: test: an internal fault (FormatException)", Assert.Single(_log));
    }

    [Fact, Quick]
    public async Task Call_that_takes_too_long_is_ended()
    {
        var address = await StartAsync(new HttpFrontEnd("test", Loopback, (http, _) =>
            {
                _time.Advance(HttpGate.Timeout);
                return Task.Delay(Timeout.Infinite, http.RequestAborted);
            }));

        Assert.StartsWith(
            "HTTP/1.1 504",
            await SendAsync(address, $"POST / HTTP/1.1\r\n{Authorised}Content-Length: 0\r\n\r\n"),
            StringComparison.Ordinal
        );
    }

    [Fact, Quick]
    public async Task Port_without_a_credential_or_off_loopback_without_TLS_is_not_opened()
    {
        await using var host = new AgentHost(null, null, _time, _log.Enqueue);
        var exposed = Echo() with { Address = new IPEndPoint(IPAddress.Any, 0), ChecksCredentials = true };

        Assert.Contains("--token-file", Assert.Throws<AgentStartException>(() => host.ServeHttp(Echo())).Message, StringComparison.Ordinal);
        Assert.Contains("needs TLS", Assert.Throws<AgentStartException>(() => host.ServeHttp(exposed)).Message, StringComparison.Ordinal);
        Assert.True(host.IsEmpty);
    }

    [Fact, Quick]
    public async Task Taken_port_is_named()
    {
        using var other = new TcpListener(Loopback);
        other.Start();

        var fault = await Assert.ThrowsAsync<AgentStartException>(() =>
            StartAsync(Echo() with { Address = (IPEndPoint)other.LocalEndpoint })
        );

        Assert.Contains($"can't listen on {other.LocalEndpoint}", fault.Message, StringComparison.Ordinal);
    }

    [Fact, Quick]
    public void Token_is_read_as_Windows_saves_it() =>
        Assert.True(AccessToken.Of(Encoding.UTF8.GetBytes($"\uFEFF{Token}\r\n")).Value.Admits($"Bearer {Token}"));

    [Theory, Quick]
    [InlineData("")]
    [InlineData("too-short\n")]
    [InlineData("two words that are long enough")]
    public void Weak_token_is_refused(string content) =>
        Refused(RefusalCode.InputMalformed, AccessToken.Of(Encoding.ASCII.GetBytes(content)));

    [Fact, Quick]
    public async Task TLS_takes_any_host_name_and_a_renewed_certificate_but_no_broken_one()
    {
        var (certificateFile, keyFile) = (Path.Combine(_folder, "tls.pem"), Path.Combine(_folder, "tls.key"));
        string Issue()
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var now = DateTimeOffset.UtcNow;
            using var certificate = new CertificateRequest("CN=agent.example", key, HashAlgorithmName.SHA256).CreateSelfSigned(
                now,
                now.AddDays(1)
            );
            File.WriteAllText(certificateFile, certificate.ExportCertificatePem());
            File.WriteAllText(keyFile, key.ExportPkcs8PrivateKeyPem());
            return certificate.Thumbprint;
        }

        var first = Issue();
        var tls = new ServerCertificate(certificateFile, keyFile);
        var address = await StartAsync(Echo(), tls);
        const string Request = $"POST / HTTP/1.1\r\nHost: agent.example\r\nAuthorization: Bearer {Token}\r\nContent-Length: 0\r\n\r\n";
        Assert.StartsWith("HTTP/1.1 200", await SendAsync(address, Request, first), StringComparison.Ordinal);

        var other = await File.ReadAllTextAsync(certificateFile, Cancel);
        var second = Issue();
        Assert.Null(tls.Renew());

        // A chain may be mended, or get a renewed CA, under the same certificate.
        var before = tls.Context;
        await File.AppendAllTextAsync(certificateFile, $"\n{other}", Cancel);
        Assert.Null(tls.Renew());
        Assert.NotSame(before, tls.Context);

        await File.WriteAllTextAsync(certificateFile, "half a file");
        Assert.NotNull(tls.Renew());

        Assert.StartsWith("HTTP/1.1 200", await SendAsync(address, Request, second), StringComparison.Ordinal);
    }

    [Fact, Quick]
    public async Task Long_bodies_wait_their_turn_and_short_ones_pass_them()
    {
        const int Long = 2_000_000;
        var (held, most, release) = (0, 0, new TaskCompletionSource());
        var address = await StartAsync(new HttpFrontEnd("test", Loopback, HoldAsync) { BodyLimit = Long });
        var request = $"POST / HTTP/1.1\r\n{Authorised}Content-Length: {Long}\r\n\r\n{new string('x', Long)}";

        var answers = Task.WhenAll(Enumerable.Range(0, 16).Select(_ => SendAsync(address, request)));
        await Wait.UntilAsync("two bodies are read", () => Task.FromResult(Volatile.Read(ref held) >= 2));
        Assert.Equal("HTTP/1.1 200 OK", await SendAsync(address, $"POST / HTTP/1.1\r\n{Authorised}Content-Length: 2\r\n\r\nhi"));
        release.SetResult();

        Assert.All(await answers, answer => Assert.Equal("HTTP/1.1 200 OK", answer));
        Assert.Equal(2, most);

        async Task HoldAsync(HttpContext http, ReadOnlyMemory<byte> body)
        {
            if (body.Length < Long)
                return;
            lock (release)
                most = Math.Max(most, ++held);
            await release.Task;
            await Task.Delay(20, Cancel);
            lock (release)
                held--;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    /// <returns>The status line.</returns>
    private static async Task<string?> SendAsync(Uri address, string request, string? thumbprint = null)
    {
        using var client = new TcpClient(address.Host, address.Port);
        Stream stream = client.GetStream();
        if (thumbprint is not null)
        {
            var secured = new SslStream(stream, leaveInnerStreamOpen: false, (_, shown, _, _) => shown?.GetCertHashString() == thumbprint);
            await secured.AuthenticateAsClientAsync("agent.example");
            stream = secured;
        }

        using var reader = new StreamReader(stream);
        await stream.WriteAsync(Encoding.ASCII.GetBytes(request));
        return await reader.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(2));
    }

    private HttpFrontEnd Echo() => new("test", Loopback, EchoAsync);

    private async Task EchoAsync(HttpContext http, ReadOnlyMemory<byte> body)
    {
        Interlocked.Increment(ref _answered);
        await http.Response.Body.WriteAsync(body);
    }

    private async Task<Uri> StartAsync(HttpFrontEnd frontEnd, ServerCertificate? tls = null)
    {
        _host = new AgentHost(AccessToken.Of(Encoding.ASCII.GetBytes(Token + "\n")).Value, tls, _time, _log.Enqueue);
        _host.ServeHttp(frontEnd);
        return new Uri((await _host.StartAsync(Cancel))[0].Address);
    }
}
