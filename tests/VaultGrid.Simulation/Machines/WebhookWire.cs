using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Simulation;

/// <summary>Takes a silo's deliveries to a receiver. The silo's own handler has sockets, and timers in real time.</summary>
internal sealed class WebhookWire(World world, TimeProvider silo, Func<HttpRequestMessage, byte[], HttpStatusCode> receive)
    : HttpMessageHandler
{
    public const string Url = "https://127.0.0.1/";

    private const string Way = "webhook";

    public static void Attach(World world, Site site, Func<HttpRequestMessage, byte[], HttpStatusCode> receive)
    {
        site.Settings["VaultGrid:Webhooks:PrivateNetworks:0"] = "127.0.0.1/32";
        site.Configure += services => services.AddSingleton(NewSender);

        WebhookSender NewSender(IServiceProvider services)
        {
            var sender = ActivatorUtilities.CreateInstance<WebhookSender>(services);
            HttpOf(sender) = new(() =>
                new HttpMessageInvoker(new WebhookWire(world, services.GetRequiredService<TimeProvider>(), receive))
            );
            return sender;
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var status = receive(request, await request.Content!.ReadAsByteArrayAsync(cancellationToken));
        await world.Network.TravelAsync(Way, silo, cancellationToken);
        return world.Network.Loses(Way) ? throw new HttpRequestException("the connection broke") : new HttpResponseMessage(status);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_http")]
    private static extern ref Lazy<HttpMessageInvoker> HttpOf(WebhookSender sender);
}
