using System.Data.Common;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Messaging;
using VaultGrid.Client.Grains;
using VaultGrid.Client.Hosting;

namespace VaultGrid.LoadTest;

/// <summary>A grid under load, reached as a service reaches it, but without second attempts: every failure is to be seen.</summary>
/// <param name="own">The grid, where it was started for the test.</param>
internal sealed class LoadTarget(OwnGrid? own) : IAsyncDisposable
{
    private IHost? _host;
    private string? _bundleWithRoot;

    public TargetSettings Settings { get; private set; } = null!;

    /// <summary>The client's settings, with those that came from variables.</summary>
    public VaultGridOptions Client => Get<IOptions<VaultGridOptions>>().Value;

    public IVaultGrid Grid => Get<IVaultGrid>();

    /// <summary>The resident memory of the silo in bytes; null where it is somebody else's process.</summary>
    public long? SiloMemory => own?.SiloMemory;

    public T Get<T>()
        where T : notnull => _host!.Services.GetRequiredService<T>();

    /// <summary>No call is made before the guards have passed.</summary>
    public async Task ConnectAsync(TargetSettings settings, CancellationToken cancellationToken)
    {
        Settings = settings;
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddEnvironmentVariables();
        builder.Services.AddSingleton<IHostLifetime, NoLifetime>().AddVaultGrid(Configure);
        if (settings.OverGrains)
            AddGrainClient(builder);
        _host = builder.Build();
        foreach (var site in settings.OverGrains ? [] : Client.Address!.Split(','))
            _ = LoadGuards.Address(site, settings.MayBeRemote);
        if (settings is { OverGrains: true, MayBeRemote: false })
            await CheckGatewaysAsync();
        await _host.StartAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.StopAsync();
        _host?.Dispose();
        if (_bundleWithRoot is not null)
            File.Delete(_bundleWithRoot);
        if (own is not null)
            await own.DisposeAsync();
    }

    private void AddGrainClient(HostApplicationBuilder builder)
    {
        var options = builder.Configuration.GetSection(GrainClientOptions.Section).Get<GrainClientOptions>() ?? new();
        options.Connection = Settings.GrainClientConnection ?? options.Connection;
        builder.AddVaultGridGrainClient(options);
        LoadGuards.CheckDatabase(options.Connection, Settings.MayBeRemote);
        builder
            .Logging.AddSimpleConsole()
            .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace)
            .SetMinimumLevel(LogLevel.None)
            .AddFilter(typeof(SiloPatience).FullName, LogLevel.Warning);
    }

    // A database on loopback may be a forwarded port, and list silos elsewhere.
    private async Task CheckGatewaysAsync()
    {
        var list = Get<IGatewayListProvider>();
        try
        {
            await list.InitializeGatewayListProvider();
            foreach (var gateway in await list.GetGateways())
                LoadGuards.CheckHost(gateway.IdnHost, mayBeRemote: false);
        }
        catch (DbException failure)
        {
            throw new LoadException($"the list of silos can't be read: {failure.Message}");
        }
    }

    private void Configure(VaultGridOptions client)
    {
        client.Address = Settings.Address ?? client.Address;
        client.CertificateFile = Settings.CertificateFile ?? client.CertificateFile;
        client.KeyFile = Settings.KeyFile ?? client.KeyFile;
        client.PassphraseFile = Settings.PassphraseFile ?? client.PassphraseFile;
        client.AuthoritiesFile = Settings.AuthoritiesFile ?? client.AuthoritiesFile;
        client.PinsFile = Settings.PinsFile ?? client.PinsFile;
        (client.Retries, client.AllowUnverified) = (0, true);
        if (Settings.RootFile is { } root && client.AuthoritiesFile is { } bundle)
            client.AuthoritiesFile = JoinBundle(root, bundle);
    }

    // A host reads its Root from its bundle.
    private string JoinBundle(string root, string bundle)
    {
        var known = KnownAuthorities.Open(File.ReadAllText(root), File.ReadAllText(bundle), TimeProvider.System.GetUtcNow()).OrEnd(bundle);
        _bundleWithRoot = Path.GetTempFileName();
        File.WriteAllText(_bundleWithRoot, known.Current.ToBundle().ToPem());
        return _bundleWithRoot;
    }

    // Ctrl-C ends the load and not the host, which the last check needs.
    private sealed class NoLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
