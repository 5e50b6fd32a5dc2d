using Microsoft.Extensions.DependencyInjection.Extensions;

namespace VaultGrid.Relay;

public static class JobServices
{
    /// <summary>Registers a singleton and runs its jobs. The first call fixes the place of all jobs among the hosted services.</summary>
    /// <param name="services">The host's services.</param>
    /// <param name="arguments">Constructor arguments that are not services.</param>
    public static IServiceCollection AddJobs<TSource>(this IServiceCollection services, params object[] arguments)
        where TSource : class, IJobSource
    {
        services.TryAddSingleton<JobMonitor>();
        services.TryAddSingleton(provider => ActivatorUtilities.CreateInstance<TSource>(provider, arguments));
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IJobSource, TSource>(provider => provider.GetRequiredService<TSource>()));
        return services.AddHostedService(provider => new JobRunner(
            [.. provider.GetServices<IJobSource>().SelectMany(source => source.Jobs)],
            provider.GetRequiredService<JobMonitor>(),
            provider.GetRequiredService<TimeProvider>()
        ));
    }
}
