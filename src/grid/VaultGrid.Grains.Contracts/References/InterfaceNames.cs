using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.Serialization.TypeSystem;

namespace VaultGrid.Grains;

/// <summary>
/// Remembers what Orleans calls each grain interface. It works that out by reflection for every reference that is made, which costs more
/// than the call.
/// </summary>
public sealed class InterfaceNames : IGrainInterfaceTypeProvider
{
    private readonly ConcurrentDictionary<Type, GrainInterfaceType> _known = new();
    private readonly Func<Type, GrainInterfaceType> _resolve;

    private InterfaceNames(GrainInterfaceTypeResolver resolver) => _resolve = resolver.GetGrainInterfaceType;

    /// <summary>Has a silo or a client remember them; to be called after Orleans was added.</summary>
    public static void Remember(IServiceCollection services) =>
        services.AddSingleton(provider =>
        {
            var types = provider.GetRequiredService<TypeConverter>();
            return new GrainInterfaceTypeResolver(
                [new InterfaceNames(new GrainInterfaceTypeResolver(provider.GetServices<IGrainInterfaceTypeProvider>(), types))],
                types
            );
        });

    /// <inheritdoc/>
    public bool TryGetGrainInterfaceType(Type type, out GrainInterfaceType grainInterfaceType)
    {
        grainInterfaceType = _known.GetOrAdd(type, _resolve);
        return true;
    }
}
