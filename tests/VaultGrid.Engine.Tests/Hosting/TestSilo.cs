using Microsoft.Extensions.Logging;
using VaultGrid.Grains;
using VaultGrid.Silo.Engine;

namespace VaultGrid.Engine.Tests.Hosting;

/// <summary>
/// Orleans with the grains of these tests, composed as the silo composes it for its own; over SQLite files, unless told otherwise.
/// </summary>
public sealed class TestSilo : IAsyncDisposable
{
    private readonly Action<GridEngineOptions>? _change;
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vg-engine-");
    private IHost _host = null!;

    private TestSilo(Action<GridEngineOptions>? change, string name) => (_change, Stage) = (change, new Stage { Name = name });

    /// <summary>Moves grain timers and reminders.</summary>
    public ManualTime Time { get; } = new();

    public Stage Stage { get; }

    public IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

    /// <param name="change">Changes the options.</param>
    /// <param name="name">What <see cref="Hosting.Stage.Name"/> says.</param>
    public static async Task<TestSilo> StartAsync(Action<GridEngineOptions>? change = null, string name = "")
    {
        var silo = new TestSilo(change, name);
        await silo.StartHostAsync();
        return silo;
    }

    /// <summary>Stops in good order and starts anew over the same store.</summary>
    public async Task RestartAsync()
    {
        await StopHostAsync();
        await StartHostAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopHostAsync();
        _directory.Delete(recursive: true);
    }

    private async Task StartHostAsync()
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Logging.AddFilter(level => level >= LogLevel.Warning);
        builder.Services.AddSingleton(Stage);

        // Tests move the clock by hours: neither calls nor activations shall be given up for that.
        var options = new GridEngineOptions
        {
            Storage = { Kind = "sqlite", Directory = _directory.FullName },
            Assemblies = { typeof(TestSilo).Assembly },
            ResponseTimeout = TimeSpan.FromDays(1),
            CollectionAge = TimeSpan.FromDays(1),
        };
        _change?.Invoke(options);
        builder.AddGridEngine(options, silo =>
            silo.AddOutgoingGrainCallFilter<OutgoingTrace>().AddIncomingGrainCallFilter<IncomingTrace>()
        );

        // Only what grains ask for: membership and messaging keep the real clock.
        builder.Services.AddKeyedSingleton<TimeProvider>("Orleans.Grains", Time);
        builder.Services.AddKeyedSingleton<TimeProvider>("Orleans.Reminders", Time);
        _host = builder.Build();
        await _host.StartAsync();
    }

    private async Task StopHostAsync()
    {
        await _host.StopAsync();
        await ((IAsyncDisposable)_host).DisposeAsync();
    }
}
