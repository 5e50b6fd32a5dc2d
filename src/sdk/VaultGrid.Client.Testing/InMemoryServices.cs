using Microsoft.Extensions.DependencyInjection.Extensions;
using VaultGrid.Client;
using VaultGrid.Client.Hosting;
using VaultGrid.Client.Testing;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Puts a grid in memory into a host.</summary>
public static class InMemoryServices
{
    /// <summary>
    /// Replaces what <c>AddVaultGrid()</c> adds, whether that is called before or after: <see cref="IVaultGrid"/>, <see cref="IWallet"/>
    /// and <see cref="IOwnCallWallet"/>. The host then needs no options and no files.
    /// </summary>
    public static IServiceCollection AddInMemoryVaultGrid(this IServiceCollection services, InMemoryGrid grid)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(grid);
        var hosting = typeof(VaultGridOptions).Assembly;
        foreach (var service in services.Where(service => service.ImplementationType?.Assembly == hosting).ToList())
            services.Remove(service);
        return services
            .RemoveAll<KeyDirectory>()
            .RemoveAll<GridVerifier>()
            .RemoveAll<TlsIdentity>()
            .Replace(ServiceDescriptor.Singleton(grid.Client))
            .Replace(ServiceDescriptor.Singleton(grid.Client.Wallet))
            .Replace(ServiceDescriptor.Singleton(grid.OwnCalls));
    }
}
