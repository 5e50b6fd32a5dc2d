using System.Net.Security;
using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace VaultGrid.Agent;

/// <summary>One HTTP listener of the agent. It reads no configuration, so no variable can open another.</summary>
internal sealed class HttpServer(WebApplication application) : IAsyncDisposable
{
    private const int ConnectionLimit = 1024,
        HeadersLimit = 16 * 1024,
        ReadAhead = HeadersLimit + BodyRoom.Short;

    private static readonly TimeSpan HeadersTimeout = TimeSpan.FromSeconds(10);

    // Calls under way get this long when the agent stops.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    public string Address => application.Urls.Single();

    public static async Task<HttpServer> StartAsync(
        HttpFrontEnd frontEnd,
        HttpGate gate,
        ServerCertificate? tls,
        CancellationToken cancellationToken
    )
    {
        var socket = frontEnd.SocketPath is { } path ? SocketFile.Listen(path) : null;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.Services.AddSingleton<IHostLifetime, NoSignals>().AddSingleton(_ => new BodyRoom(frontEnd.BodyLimit));
        builder
            .WebHost.UseKestrelCore()
            .UseSockets(sockets =>
            {
                sockets.MaxReadBufferSize = ReadAhead;
                if (socket is not null)
                    sockets.CreateBoundListenSocket = _ => socket;
            })
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Limits.MaxConcurrentConnections = ConnectionLimit;
                kestrel.Limits.MaxRequestBufferSize = ReadAhead;
                kestrel.Limits.MaxRequestBodySize = frontEnd.BodyLimit;
                kestrel.Limits.MaxRequestHeadersTotalSize = HeadersLimit;
                kestrel.Limits.RequestHeadersTimeout = HeadersTimeout;
                kestrel.Listen(frontEnd.Address, listen => Configure(listen, socket, tls));
            });
        var application = builder.Build();
        var room = application.Services.GetRequiredService<BodyRoom>();
        application.Run(http => gate.ServeAsync(http, room));
        try
        {
            await application.StartAsync(cancellationToken);
            return new HttpServer(application);
        }
        catch (Exception fault) when (fault is IOException or SocketException)
        {
            await application.DisposeAsync();
            throw new AgentStartException(
                $"can't listen on {frontEnd.Address}: {fault.GetBaseException().Message}",
                $"give --{frontEnd.Name} another address or port"
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        await application.StopAsync(Grace);
        await application.DisposeAsync();
    }

    private static void Configure(ListenOptions listen, Socket? socket, ServerCertificate? tls)
    {
        listen.Protocols = HttpProtocols.Http1;
        if (socket is not null)
            AdmitOnly(listen, SocketFile.UserOf(socket));
        else if (tls is not null)
            listen.UseHttps(
                new TlsHandshakeCallbackOptions
                {
                    OnConnection = _ => new(new SslServerAuthenticationOptions { ServerCertificateContext = tls.Context }),
                }
            );
    }

    private static void AdmitOnly(ListenOptions listen, uint owner) =>
        listen.Use(next =>
            connection =>
            {
                var peer = SocketFile.UserOf(connection.Features.Get<IConnectionSocketFeature>()!.Socket);
                return SocketFile.Admits(owner, peer) ? next(connection) : Task.CompletedTask;
            }
        );

    /// <summary>Leaves signals to the program, which stops all listeners together.</summary>
    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
