using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace VaultGrid.Relay;

/// <summary>Puts the REST interface into a process: a relay on its own, or a silo that serves it itself.</summary>
/// <example>
/// <code>
/// builder.AddVaultGridRelay();
/// builder.Services.AddSingleton&lt;IVaultGridProvider, …&gt;();
/// var app = builder.Build();
/// app.UseVaultGridRelay();
/// </code>
/// </example>
public static class RelayHosting
{
    /// <summary>
    /// Adds the relay: its options (section <see cref="RelayOptions.Section"/>), listener, checks and limits. The host adds an
    /// <see cref="IVaultGridProvider"/>.
    /// </summary>
    /// <param name="builder">The application.</param>
    /// <param name="configure">Changes the options after they have been read.</param>
    /// <exception cref="RelayStartException">The section holds something that is no option.</exception>
    public static WebApplicationBuilder AddVaultGridRelay(this WebApplicationBuilder builder, Action<RelayOptions>? configure = null)
    {
        var services = builder.AddVaultGridRelayIdentity(configure).Services;
        RelayAddons.AddDeviceRegistrar(services);
        services.AddSingleton<CallerCheck>();
        services.AddSingleton<LocalConsoleDoor>();
        services.AddSingleton<CallerLimits>();
        services.AddSingleton<CallerConnections>();
        services.AddHostedService<RelayDrain>();
        services.AddSingleton<IConfigureOptions<KestrelServerOptions>, RelayListener>();
        services.AddVaultGridOpenApi();
        return builder;
    }

    /// <summary>
    /// Adds what a relay needs to call other grids: its options, certificate and authorities, which are kept fresh. Nothing listens.
    /// </summary>
    /// <exception cref="RelayStartException">The section holds something that is no option.</exception>
    public static WebApplicationBuilder AddVaultGridRelayIdentity(
        this WebApplicationBuilder builder,
        Action<RelayOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        _ = ReadOptions(builder.Configuration);
        var services = builder.Services;
        var options = services
            .AddOptions<RelayOptions>()
            .BindConfiguration(RelayOptions.Section, binder => binder.ErrorOnUnknownConfiguration = true);
        if (configure is not null)
            options.Configure(configure);
        options.ValidateOnStart();
        services.AddSingleton<IValidateOptions<RelayOptions>, RelayOptionsAnnotations>();
        services.AddSingleton<IValidateOptions<RelayOptions>, RelayOptionsValidator>();

        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(provider => provider.GetRequiredService<IOptions<RelayOptions>>().Value);
        services.AddSingleton(provider => provider.GetRequiredService<RelayOptions>().Limits);
        services.AddSingleton(provider =>
            RelayTls.Load(provider.GetRequiredService<RelayOptions>(), provider.GetRequiredService<TimeProvider>())
        );
        services.AddSingleton(provider => provider.GetRequiredService<RelayTls>().Authorities);
        services.AddSingleton<IRemoteGrids, RemoteGrids>();
        services.TryAddSingleton<CertificateSightings>();
        services.AddSingleton<IdentityRenewal>();
        services.AddSingleton<AuthorityIntake>();
        services.AddSingleton<Readiness>();
        services.AddMetrics();
        services.AddHostedService<RelayLasting>();
        services.AddJobs<AuthorityRefresh>();
        return builder;
    }

    /// <exception cref="RelayStartException">The section holds something that is no option.</exception>
    internal static RelayOptions ReadOptions(IConfiguration configuration) =>
        SettingsBinder.Bind<RelayOptions>(configuration.GetSection(RelayOptions.Section)).Is(out var options, out var refusal)
            ? options
            : throw new RelayStartException(refusal.Detail);

    /// <summary>
    /// Serves REST (<see cref="MapVaultGrid"/>) and gRPC behind the caller's check, and the OpenAPI document and health.
    /// </summary>
    public static WebApplication UseVaultGridRelay(this WebApplication app)
    {
        ArgumentNullException.ThrowIfNull(app);
        app.UseMiddleware<ProblemMiddleware>();
        app.UseMiddleware<BrowserMiddleware>();
        app.UseMiddleware<CallerMiddleware>();
        app.UseMiddleware<PathMiddleware>();
        app.MapVaultGrid();
        OperationEndpoints.MapGrpc(app);
        app.MapOpenApi("/openapi/{documentName}.json");
        HealthResource.Map(app);
        ConsoleSite.Map(app).WithMetadata(new OpenToAll());
        ConsoleResource.Map(app);
        return app;
    }

    /// <summary>
    /// Maps the resources under <c>/v1</c>. They answer verified callers alone, so they need <see cref="UseVaultGridRelay"/>'s checks
    /// before them.
    /// </summary>
    public static RouteGroupBuilder MapVaultGrid(this IEndpointRouteBuilder endpoints)
    {
        var v1 = endpoints.MapGroup("/v1");
        v1.AddEndpointFilter<QueryFilter>();
        OperationEndpoints.MapRest(v1);
        return v1;
    }
}
