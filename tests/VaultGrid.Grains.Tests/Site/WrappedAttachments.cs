using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Tests;

internal static class WrappedAttachments
{
    /// <summary>Puts something between a silo and its enclaves, whether those are processes or on the loop.</summary>
    public static void WrapEnclaves(this IServiceCollection services, Func<IEnclaveAttachments, IEnclaveAttachments> wrap)
    {
        var inner = services.Last(service => service.ServiceType == typeof(IEnclaveAttachments));
        services.AddSingleton(provider =>
            wrap((IEnclaveAttachments)(inner.ImplementationInstance ?? inner.ImplementationFactory!(provider)))
        );
    }
}
