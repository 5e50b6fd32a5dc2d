using System.Net;
using VaultGrid.Grains;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Hosts;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;
using VaultGrid.Silo.Attachment;
using VaultGrid.Silo.Engine;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Expiries;
using VaultGrid.Silo.Health;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Safety;
using VaultGrid.Silo.Wallets;
using VaultGrid.Silo.Webhooks;
using VaultGrid.Telemetry;

namespace VaultGrid.Silo.Hosting;

/// <summary>Puts a silo together: options, storage, engine, grains, attachments, listeners.</summary>
internal static class SiloHost
{
    private const string GrainSection = "VaultGrid:Grains";

    private static readonly HashSet<string> Known = new(StringComparer.OrdinalIgnoreCase)
    {
        nameof(SiloOptions.Name),
        nameof(SiloOptions.Storage),
        nameof(SiloOptions.Enclaves),
        nameof(SiloOptions.Health),
        nameof(SiloOptions.Membership),
        "Relay",
        "Grains",
        "Telemetry",
        "Chains",
        "Webhooks",
    };

    /// <param name="config">A JSON file; null for none.</param>
    /// <param name="settings">Settings that override file and environment.</param>
    /// <param name="configure">Adds to the services; for tests.</param>
    /// <exception cref="SiloStartException">The configuration is wrong.</exception>
    public static WebApplication Build(string? config, IDictionary<string, string?> settings, Action<IServiceCollection>? configure = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory, ApplicationName = "vaultgrid-silo" }
        );
        if (config is not null && ServerProgram.AddFile(builder.Configuration, config) is { } fault)
            throw new SiloStartException(fault);
        builder.Configuration.AddEnvironmentVariables().AddInMemoryCollection(settings);
        var options = ReadOptions(builder.Configuration);
        foreach (var unknown in Unknown(builder.Configuration))
            Console.Error.WriteLine($"vaultgrid-silo: warning: {unknown}");
        var stopping = CancellationToken.None;
        AddLogging(builder, () => stopping.IsCancellationRequested);
        builder.WebHost.UseKestrelCore();
        builder.Services.AddRoutingCore();
        WebEndpoints.Add(builder.Services);
        var isTraced = builder.AddVaultGridTelemetry("vaultgrid-silo", options.Name);
        AddServices(builder, options, config, isTraced);
        var relay = RelayComposition.TryAdd(builder, options);
        if (!relay)
            AddHealthListener(builder, options.Health);
        configure?.Invoke(builder.Services);

        var app = builder.Build();
        stopping = app.Lifetime.ApplicationStopping;
        app.UseVaultGridTelemetry();
        if (relay)
            RelayComposition.Use(app);
        else
            HealthEndpoints.Map(app);
        return app;
    }

    internal static SiloOptions ReadOptions(ConfigurationManager configuration)
    {
        var section = configuration.GetSection(SiloOptions.Section);
        foreach (var child in section.GetChildren())
        {
            if (!Known.Contains(child.Key))
                throw new SiloStartException($"{SettingsText.ShownPath(child.Path)} is no setting of a silo");
        }

        _ = Bind<GridGrainOptions>(configuration.GetSection(GrainSection));
        _ = WebhookComposition.OptionsOf(configuration);
        var options = Bind<SiloOptions>(section, refusesUnknown: false);
        return (SiloOptionsCheck.Fault(options) ?? ServerProgram.CommonFault(configuration)) is { } fault
            ? throw new SiloStartException(fault)
            : options;
    }

    /// <summary>
    /// Settings within sections that nothing reads, as sentences: a misspelt one leaves its default in force. They stop no silo, since they
    /// never did.
    /// </summary>
    internal static IEnumerable<string> Unknown(IConfiguration configuration)
    {
        var section = configuration.GetSection(SiloOptions.Section);
        return
        [
            .. Unknown<StorageOptions>(section.GetSection(nameof(SiloOptions.Storage))),
            .. Unknown<HealthOptions>(section.GetSection(nameof(SiloOptions.Health))),
            .. Unknown<MembershipOptions>(section.GetSection(nameof(SiloOptions.Membership))),
            .. section.GetSection(nameof(SiloOptions.Enclaves)).GetChildren().SelectMany(Unknown<EnclaveAttachment>),
        ];
    }

    private static IEnumerable<string> Unknown<T>(IConfigurationSection section)
    {
        var known = typeof(T).GetProperties().Select(property => property.Name).ToList();
        return section
            .GetChildren()
            .Where(child => !known.Contains(child.Key, StringComparer.OrdinalIgnoreCase))
            .Select(child =>
                $"{SettingsText.ShownPath(child.Path)} is no setting of a silo and is ignored; {section.Path} has {string.Join(", ", known)}"
            );
    }

    /// <exception cref="SiloStartException">A setting of the section can't be read.</exception>
    internal static T Bind<T>(IConfigurationSection section, bool refusesUnknown = true)
        where T : class, new() =>
        SettingsBinder.Bind<T>(section, refusesUnknown).Is(out var options, out var refusal)
            ? options
            : throw new SiloStartException(refusal.Detail);

    private static void AddLogging(WebApplicationBuilder builder, Func<bool> isStopping)
    {
        // Orleans' words at each start are advice for large servers and a false alarm (its watchdog counts from the machine's start);
        // whoever asked for a grain's place hears that there was none.
        builder
            .Logging.AddFilter("Orleans.Runtime.Silo", LogLevel.Error)
            .AddFilter("Orleans.Runtime.Watchdog", LogLevel.Error)
            .AddFilter("Polly", LogLevel.None);

        // So does whoever still waited for a grain when the silo stopped: that is no error of the silo's.
        builder.Logging.AddFilter("Orleans.Messaging", level => level >= LogLevel.Warning && !isStopping());
        builder.Logging.AddFilter(typeof(LifeNotices).FullName, LogLevel.Information);
        builder.Logging.AddFilter(typeof(PaymentTrail).FullName, LogLevel.Information);
        ServerProgram.AddLogging(builder);
    }

    private static void AddServices(WebApplicationBuilder builder, SiloOptions options, string? config, bool isTraced)
    {
        var services = builder.Services;
        services.AddSingleton(options);
        services.AddSingleton(TimeProvider.System);
        services.AddHostedService<LifeNotices>();
        services
            .AddOptions<GridGrainOptions>()
            .BindConfiguration(GrainSection, binder => binder.ErrorOnUnknownConfiguration = true)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        services.AddVaultGridGrains();
        services.AddSingleton<SocketAttachments>();
        services.AddSingleton<IEnclaveAttachments>(provider => provider.GetRequiredService<SocketAttachments>());
        services.AddSingleton<SiloReadiness>();
        services.AddSingleton<ISiloRoster, SiloRoster>();

        // Hosted services start in this order and stop in the other: storage and Orleans, then the jobs, which need both.
        builder.AddGridEngine(EngineOptions(options), isTraced ? Trace : null);
        services.AddJobs<AttachmentAnnouncer>();
        if (options.Storage.Kind == "postgres")
            services.AddJobs<DatabaseWatch>();
        services.AddSingleton<ExpiryInstruments>().AddJobs<ExpiryWatch>();
        services.AddSingleton<ScreeningInstruments>();
        services.AddSingleton<SafetyInstruments>().AddSingleton<LimitInstruments>().AddJobs<SafetyWatch>();
        services.AddJobs<CheckWatch>();

        // The wallet's counters exist before the first payment.
        services.AddHostedService(provider => provider.GetRequiredService<WalletMetrics>());
        WalletComposition.Add(services, builder.Configuration);
        services.AddJobs<JournalRetention>(options.Storage.KeepJournals);
        WebhookComposition.Add(services, builder.Configuration, options, config);
        services.AddJobs<FeedUpkeep>(options.Storage.KeepEvents);
        if (options.Storage.KeepRequests is { } keep)
            services.AddJobs<HistoryRetention>(keep);
    }

    private static void Trace(ISiloBuilder silo) =>
        silo.AddOutgoingGrainCallFilter<OutgoingTrace>().AddIncomingGrainCallFilter<IncomingTrace>();

    private static GridEngineOptions EngineOptions(SiloOptions options)
    {
        var engine = new GridEngineOptions
        {
            Storage = options.Storage,
            Name = options.Name,
            ClusterId = options.Membership.ClusterId,
            ServiceId = options.Membership.ServiceId,
            Address = IPAddress.Parse(options.Membership.Address),
            SiloPort = options.Membership.SiloPort,
            GatewayPort = options.Membership.GatewayPort,
        };
        foreach (var assembly in GrainAssemblies.All)
            engine.Assemblies.Add(assembly);
        foreach (var enclave in options.Enclaves)
            engine.Enclaves.Add(enclave.Node);
        foreach (var grain in GrainServices.AttachedGrains)
            engine.AttachedGrains.Add(grain);
        return engine;
    }

    private static void AddHealthListener(WebApplicationBuilder builder, HealthOptions health) =>
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Listen(IPAddress.Parse(health.Listen), health.Port ?? 0);
        });
}
