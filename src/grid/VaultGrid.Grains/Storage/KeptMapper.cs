#pragma warning disable RS0030 // Wraps the engine's own record.
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Core;
using Orleans.Providers;
using Orleans.Storage;

namespace VaultGrid.Grains;

/// <summary>Gives grains the records that they ask for.</summary>
internal sealed class KeptMapper : IAttributeToFactoryMapper<KeptAttribute>
{
    private static readonly MethodInfo Open = typeof(KeptMapper).GetMethod(nameof(Create), BindingFlags.NonPublic | BindingFlags.Static)!;

    public Factory<IGrainContext, object> GetFactory(ParameterInfo parameter, KeptAttribute metadata) =>
        Open.MakeGenericMethod(parameter.ParameterType.GetGenericArguments())
            .CreateDelegate<Func<KeptAttribute, Factory<IGrainContext, object>>>()(metadata);

    private static Factory<IGrainContext, object> Create<TState>(KeptAttribute metadata)
        where TState : class =>
        grain => new Kept<TState>(
            metadata.ReadOnDemand
                ? new StateStorageBridge<TState>(
                    metadata.StateName,
                    grain,
                    grain.ActivationServices.GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
                )
                : grain.ActivationServices.GetRequiredService<IPersistentStateFactory>().Create<TState>(grain, metadata),
            grain
        );
}
