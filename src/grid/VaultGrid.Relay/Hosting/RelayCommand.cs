using System.CommandLine;
using VaultGrid.Client.Grains;
using VaultGrid.Model.Preflight;
using VaultGrid.Telemetry;

namespace VaultGrid.Relay;

/// <summary>The command line of <c>vaultgrid-relay</c>.</summary>
internal static class RelayCommand
{
    public static RootCommand Root()
    {
        var config = new Option<FileInfo>("--config")
        {
            Description = "JSON file with the section VaultGrid:Relay",
            Required = true,
            HelpName = "FILE",
        };
        var upstream = new Option<Uri?>("--upstream")
        {
            Description = "the relay that calls are forwarded to (https://host:port)",
            HelpName = "URL",
            CustomParser = result =>
            {
                if (Uri.TryCreate(result.Tokens[0].Value, UriKind.Absolute, out var url))
                    return url;
                result.AddError("--upstream is a URL: https://host:port");
                return null;
            },
        };
        var run = new Command("run", "Serve until stopped. Environment variables VaultGrid__Relay__… override the file.")
        {
            config,
            upstream,
        };
        run.SetAction((parsed, cancel) => RunAsync(parsed.GetValue(config)!, parsed.GetValue(upstream), cancel));
        var root = new RootCommand("The REST interface of a VaultGrid in a process of its own: it holds no secrets and decides nothing.")
        {
            run,
            ServerPreflight.Command(
                [config, upstream],
                parsed => Build(parsed.GetValue(config)!, parsed.GetValue(upstream)),
                CheckDatabaseAsync
            ),
        };
        foreach (var command in RelayAddons.Commands())
            root.Subcommands.Add(command);
        return root;
    }

    private static async Task<int> RunAsync(FileInfo config, Uri? upstream, CancellationToken cancellationToken)
    {
        try
        {
            NativeLibraryCheck.Run();
            await using var app = Build(config, upstream);
            await app.StartAsync(cancellationToken);
            await Task.WhenAll(AnnounceAsync(app), app.WaitForShutdownAsync(cancellationToken));
            return 0;
        }
        catch (Exception failure) when (ServerProgram.Sentence(failure) is { } sentence)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-relay: error: {sentence}", CancellationToken.None);
            return 1;
        }
    }

    // Scripts take this line to mean that calls are served, so it waits for the first silo.
    private static async Task AnnounceAsync(WebApplication app)
    {
        if (app.Services.GetService<SiloConnection>()?.ExecuteTask is { } connecting)
            await connecting;
        if (app.Lifetime.ApplicationStopping.IsCancellationRequested)
            return;
        foreach (var address in app.Urls)
            await Console.Error.WriteLineAsync($"vaultgrid-relay: listening on {address}");
    }

    private static async Task<IReadOnlyList<PreflightCheck>> CheckDatabaseAsync(
        IServiceProvider services,
        CancellationToken cancellationToken
    ) =>
        services.GetRequiredService<RelayOptions>() is { Upstream: null, Channel: null, Membership: { } membership }
            ? await DatabasePreflight.ForRelayAsync(membership.Connection, cancellationToken)
            : [];

    private static WebApplication Build(FileInfo config, Uri? upstream)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        if (ServerProgram.AddFile(builder.Configuration, config.FullName) is { } fault)
            throw new RelayStartException(fault);
        builder.Configuration.AddEnvironmentVariables();
        if (ServerProgram.CommonFault(builder.Configuration) is { } wrong)
            throw new RelayStartException(wrong);
        var settings = RelayHosting.ReadOptions(builder.Configuration);
        ServerProgram.AddLogging(builder);
        builder.WebHost.UseKestrelHttpsConfiguration().UseKestrelCore();
        builder.Services.AddRoutingCore();
        if (builder.Configuration.GetSection($"{RelayOptions.Section}:{nameof(RelayOptions.Remotes)}").Exists())
            throw new RelayStartException(
                $"{RelayOptions.Section}:Remotes belongs to the silos, whose coordinators go there: a relay on its own has none"
            );
        upstream ??= settings.Upstream;

        // Hosted services stop in reverse order: the grid is left after the last call has ended.
        var isTraced = builder.AddVaultGridTelemetry("vaultgrid-relay", Environment.MachineName);
        GridBehind.Add(builder, upstream, settings.Membership, isTraced);
        builder.AddVaultGridRelay(options => options.Upstream = upstream);
        return builder.Build().UseVaultGridTelemetry().UseVaultGridRelay();
    }
}
