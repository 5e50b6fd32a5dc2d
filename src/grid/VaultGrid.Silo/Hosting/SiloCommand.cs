using System.CommandLine;
using System.Data.Common;
using VaultGrid.Relay;
using VaultGrid.Silo.Health;

namespace VaultGrid.Silo.Hosting;

/// <summary>The command line of <c>vaultgrid-silo</c>.</summary>
internal static class SiloCommand
{
    /// <summary>Does what the arguments say.</summary>
    /// <returns>The exit code.</returns>
    public static Task<int> InvokeAsync(string[] arguments) => ServerProgram.InvokeAsync(Root(), arguments);

    private static RootCommand Root()
    {
        var config = new Option<FileInfo?>("--config")
        {
            Description = "JSON file with the section VaultGrid (silo-config/ has profiles)",
            HelpName = "FILE",
        };
        var set = new Option<string[]>("--set")
        {
            Description = "one setting, such as VaultGrid:Storage:Kind=sqlite; may be repeated",
            HelpName = "KEY=VALUE",
        };
        var run = new Command("run", "Serve until stopped. Environment variables VaultGrid__… override the file, --set overrides both.")
        {
            config,
            set,
        };
        run.SetAction((parsed, cancel) => RunAsync(parsed.GetValue(config), parsed.GetValue(set) ?? [], cancel));
        return new RootCommand(
            "A silo of a VaultGrid: runs the grid's grains and reaches the enclaves at its sockets. It holds no secrets."
        )
        {
            run,
            ServerPreflight.Command(
                [config, set],
                parsed => SiloHost.Build(parsed.GetValue(config)?.FullName, Settings(parsed.GetValue(set) ?? [])),
                StoragePreflight.CheckAsync,
                IsTold
            ),
        };
    }

    private static async Task<int> RunAsync(FileInfo? config, string[] settings, CancellationToken cancellationToken)
    {
        try
        {
            NativeLibraryCheck.Run();
            await using var app = SiloHost.Build(config?.FullName, Settings(settings));
            app.Lifetime.ApplicationStarted.Register(() => _ = ExitOnceForgottenAsync(app.Services.GetService<DatabaseWatch>()));
            await app.RunAsync(cancellationToken);
            return 0;
        }
        catch (Exception failure) when (ServerProgram.Sentence(failure, IsTold) is { } sentence)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-silo: error: {sentence}", CancellationToken.None);
            return 1;
        }
    }

    // At once: an orderly stop would wait for changes of the list, which this silo ignores.
    private static async Task ExitOnceForgottenAsync(DatabaseWatch? watch)
    {
        if (watch is null)
            return;

        await watch.Forgotten;
        await Console.Error.WriteLineAsync(
            "vaultgrid-silo: error: the database's list of silos has gone back or lost this one, as after a restore: start the silo again"
        );
        Environment.Exit(1);
    }

    private static Dictionary<string, string?> Settings(string[] settings)
    {
        var all = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, setting) in settings.Index())
        {
            var equals = setting.IndexOf('=', StringComparison.Ordinal);
            if (equals < 1)
                throw new SiloStartException($"--set number {index + 1} is no setting: KEY=VALUE is expected");
            all[setting[..equals]] = setting[(equals + 1)..];
        }

        return all;
    }

    private static bool IsTold(Exception failure) => failure is SiloStartException or InvalidOperationException or DbException;
}
