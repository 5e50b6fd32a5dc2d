using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Testing;

/// <summary>
/// The real silo and its relay in this process. A process of its own spends three seconds on loading and compiling, ten times what most
/// tests ask of it.
/// </summary>
public sealed class SiloInside : ISiloInside
{
    private WebApplication? _silo;

    /// <summary>Settings that override the grid's; null takes a setting away.</summary>
    public IReadOnlyDictionary<string, string?> Overrides { get; init; } = new Dictionary<string, string?>();

    public bool IsRunning => _silo is not null;

    public IGrainFactory Grains =>
        (_silo ?? throw new InvalidOperationException("The silo does not run.")).Services.GetRequiredService<IGrainFactory>();

    public async Task StartAsync(
        string configuration,
        IEnumerable<KeyValuePair<string, string>> settings,
        CancellationToken cancellationToken
    )
    {
        await DisposeAsync();
        var all = settings.ToDictionary(setting => setting.Key, string? (setting) => setting.Value);
        foreach (var (name, value) in Overrides)
            all[name] = value;
        all.TryAdd("Logging:LogLevel:Default", "Warning");
        all.TryAdd($"Logging:LogLevel:{typeof(LifeNotices).FullName}", "Warning");
        _silo = SiloHost.Build(configuration, all);
        await _silo.StartAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _silo, null) is not { } silo)
            return;
        await silo.StopAsync();
        await silo.DisposeAsync();
    }
}
