using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using VaultGrid.Client;

namespace VaultGrid.Testing;

/// <summary>A delivery as it arrived.</summary>
public sealed record Posted(string Id, string Timestamp, string Signature, byte[] Body)
{
    public Outcome<GridEvent> VerifiedBy(string? secret) => new WebhookVerifier(secret!).Verify(Id, Timestamp, Signature, Body);
}

/// <summary>An HTTPS server on the loopback, with a path for each webhook.</summary>
public sealed class Receiver : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Inbox> _inboxes = new();
    private readonly X509Certificate2 _certificate = SelfSigned();
    private readonly WebApplication _server;

    public Receiver()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listener => listener.UseHttps(_certificate)));
        _server = builder.Build();
        _server.Run(ServeAsync);
        File.WriteAllText(CertificateFile, _certificate.ExportCertificatePem());
    }

    public string CertificateFile { get; } = Path.GetTempFileName();

    public Task StartAsync() => _server.StartAsync();

    public Inbox Open(string name) => _inboxes[$"/{name}"] = new Inbox($"{_server.Urls.Single()}/{name}");

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
        File.Delete(CertificateFile);
    }

    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        var request = new System.Security.Cryptography.X509Certificates.CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    private async Task ServeAsync(HttpContext http)
    {
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body, http.RequestAborted);
        var (inbox, headers) = (_inboxes[http.Request.Path.Value!], http.Request.Headers);
        var posted = new Posted(headers["webhook-id"]!, headers["webhook-timestamp"]!, headers["webhook-signature"]!, body.ToArray());
        var answer = inbox.Answer;
        inbox.All.Enqueue(posted);
        http.Response.StatusCode = await answer(posted, http);
    }

    /// <summary>One path.</summary>
    public sealed class Inbox(string url)
    {
        public string Url => url;

        public ConcurrentQueue<Posted> All { get; } = new();

        /// <summary>Gives the status.</summary>
        public Func<Posted, HttpContext, Task<int>> Answer { get; set; } = (_, _) => Task.FromResult(204);

        public void Answers(int status) => Answer = (_, _) => Task.FromResult(status);
    }
}
