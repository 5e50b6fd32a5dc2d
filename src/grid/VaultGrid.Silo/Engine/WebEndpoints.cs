using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;

namespace VaultGrid.Silo.Engine;

/// <summary>Where the web server is going to listen, whoever asked it to: relay, health, metrics.</summary>
internal sealed class WebEndpoints
{
    private readonly List<IPEndPoint> _all = [];

    /// <summary>To be called before anything that has the web server listen.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<WebEndpoints>();
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<WebEndpoints>((kestrel, endpoints) => kestrel.ConfigureEndpointDefaults(endpoints.See));
    }

    /// <summary>All of them; none in a process without a web server.</summary>
    public static IReadOnlyList<IPEndPoint> In(IServiceProvider services)
    {
        if (services.GetService<WebEndpoints>() is not { } endpoints)
            return [];

        // Configured once, and then as the server will find it.
        _ = services.GetRequiredService<IOptions<KestrelServerOptions>>().Value;
        return endpoints._all;
    }

    private void See(ListenOptions listen)
    {
        if (listen.IPEndPoint is { } endpoint)
            _all.Add(endpoint);
    }
}
