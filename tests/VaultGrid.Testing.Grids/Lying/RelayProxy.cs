using System.Net;
using System.Net.Security;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Testing;

/// <summary>The <see cref="LyingRelay"/>'s connections. Towards clients and the grid it shows the real relay's certificate.</summary>
internal sealed class RelayProxy : IAsyncDisposable
{
    private const string Prefix = "/v1";

    private readonly TlsIdentity _identity;
    private readonly HttpClient _grid;
    private readonly WebApplication _server;

    public RelayProxy(LocalVaultGrid grid, Func<RelayCall, Task<RelayAnswer>> answer)
    {
        _identity = grid.Ceremony.Identity(grid.Ceremony.RelayCertificateFile, grid.Ceremony.RelayKeyFile);
        var tls = new SslClientAuthenticationOptions
        {
            ClientCertificateContext = _identity.Context,
            CertificateChainPolicy = OfflineChain.Policy(),
            RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                certificate?.GetPublicKeyString() == _identity.Context.TargetCertificate.GetPublicKeyString(),
        };
        _grid = new HttpClient(new SocketsHttpHandler { SslOptions = tls, UseProxy = false }) { BaseAddress = grid.Address };

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(Tls())));
        _server = builder.Build();
        _server.Run(http => ServeAsync(http, answer));
    }

    public Uri Address => new(_server.Urls.Single());

    public Task StartAsync() => _server.StartAsync();

    public async Task<RelayAnswer> ForwardAsync(RelayCall call)
    {
        using var request = new HttpRequestMessage(new HttpMethod(call.Method), Prefix + call.Path + call.Query);
        request.Headers.Add(GridHeaders.Caller, call.Caller);
        request.Headers.Add(GridHeaders.Hops, "1");
        if (call.Body.Length > 0)
            request.Content = new StringContent(call.Body, Encoding.UTF8, "application/json");
        using var response = await _grid.SendAsync(request);
        return new RelayAnswer((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _grid.Dispose();
        _identity.Dispose();
    }

    private static async Task ServeAsync(HttpContext http, Func<RelayCall, Task<RelayAnswer>> answer)
    {
        var request = http.Request;
        using var body = new StreamReader(request.Body);
        var caller = RoleCertificate.Parse(http.Connection.ClientCertificate!.RawData).Value.Identity.Uri;
        var path = request.Path.ToUriComponent()[Prefix.Length..];
        var given = await answer(new RelayCall(request.Method, path, request.QueryString.Value ?? "", await body.ReadToEndAsync(), caller));

        http.Response.StatusCode = given.Status;
        if (given.Body.Length == 0)
            return;
        http.Response.ContentType = given.IsSuccess ? "application/json" : "application/problem+json";
        await http.Response.WriteAsync(given.Body);
    }

    private HttpsConnectionAdapterOptions Tls() =>
        new()
        {
            ServerCertificateSelector = (_, _) => _identity.Context.TargetCertificate,
            ClientCertificateMode = ClientCertificateMode.RequireCertificate,
            CheckCertificateRevocation = false,
            ClientCertificateValidation = (_, _, _) => true,
            OnAuthenticate = (_, authentication) =>
            {
                (authentication.ServerCertificateSelectionCallback, authentication.ServerCertificateContext) = (null, _identity.Context);
                authentication.CertificateChainPolicy = OfflineChain.Policy();
            },
        };
}
