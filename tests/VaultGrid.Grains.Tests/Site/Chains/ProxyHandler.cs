using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Wallets;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <summary>A silo's way to the proxies of its blockchain nodes on the loop. Each call takes a drawn time.</summary>
internal sealed class ProxyHandler(World world, TimeProvider clock, NodeProxy[] proxies) : HttpMessageHandler
{
    /// <summary>Does nothing off the loop, where proxies have sockets.</summary>
    public static void Attach(IServiceCollection services, params NodeProxy[] proxies)
    {
        if (LoopLease.World is not { } world)
            return;
        services.AddKeyedSingleton<HttpMessageHandler>(WalletComposition.Section, (silo, _) =>
            new ProxyHandler(world, silo.GetRequiredService<TimeProvider>(), proxies)
        );
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var host = request.RequestUri!.Host;
        await world.Network.TravelAsync(host, clock, cancellationToken).ConfigureAwait(false);
        return await proxies.Single(proxy => proxy.Url.Host == host).AnswerAsync(request, cancellationToken);
    }
}
