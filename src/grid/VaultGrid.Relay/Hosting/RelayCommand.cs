using System.CommandLine;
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
        return new RootCommand("The REST interface of a VaultGrid in a process of its own: it holds no secrets and decides nothing.")
        {
            run,
            Platform.PlatformCommands.Group(),
        };
    }

    private static async Task<int> RunAsync(FileInfo config, Uri? upstream, CancellationToken cancellationToken)
    {
        try
        {
            await using var app = Build(config, upstream);
            await app.StartAsync(cancellationToken);
            foreach (var address in app.Urls)
                await Console.Error.WriteLineAsync($"vaultgrid-relay: listening on {address}");
            await app.WaitForShutdownAsync(cancellationToken);
            return 0;
        }
        catch (Exception failure) when (ServerProgram.Sentence(failure) is { } sentence)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-relay: error: {sentence}");
            return 1;
        }
    }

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

        // Hosted services start in order: the grid is reached before it is asked for anything, and before anybody can call.
        var isTraced = builder.AddVaultGridTelemetry("vaultgrid-relay", Environment.MachineName);
        GridBehind.Add(builder, upstream, settings.Membership, isTraced);
        builder.AddVaultGridRelay(options => options.Upstream = upstream);
        return builder.Build().UseVaultGridTelemetry().UseVaultGridRelay();
    }
}
