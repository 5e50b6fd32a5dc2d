using System.CommandLine;
using Microsoft.Extensions.Options;
using VaultGrid.Model.Preflight;

namespace VaultGrid.Relay;

/// <summary>The command <c>preflight</c> of silo and relay. It builds the server as <c>run</c> does, but starts nothing.</summary>
public static class ServerPreflight
{
    private static readonly TimeSpan ExpiresSoon = TimeSpan.FromDays(14);

    /// <summary>Makes the command.</summary>
    /// <param name="options">The options of <c>run</c>.</param>
    /// <param name="build">Builds the server from them.</param>
    /// <param name="checkStorage">Checks the server's database or directory.</param>
    /// <param name="isTold">As for <see cref="ServerProgram.Sentence"/>.</param>
    public static Command Command(
        IEnumerable<Option> options,
        Func<ParseResult, WebApplication> build,
        Func<IServiceProvider, CancellationToken, Task<IReadOnlyList<PreflightCheck>>> checkStorage,
        Func<Exception, bool>? isTold = null
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        var json = new Option<bool>("--json") { Description = "print the checks as one JSON object" };
        var command = new Command("preflight", "Check libraries, settings, files, database and clock; exit with 1 if a check fails.");
        foreach (var option in options.Append(json))
            command.Add(option);
        command.SetAction(
            async (parsed, cancel) =>
            {
                var report = new PreflightReport(await CheckAsync(() => build(parsed), checkStorage, isTold, cancel));
                await Console.Out.WriteLineAsync(parsed.GetValue(json) ? report.ToJson() : report.ToText(), CancellationToken.None);
                return report.ExitCode;
            }
        );
        return command;
    }

    private static async Task<List<PreflightCheck>> CheckAsync(
        Func<WebApplication> build,
        Func<IServiceProvider, CancellationToken, Task<IReadOnlyList<PreflightCheck>>> checkStorage,
        Func<Exception, bool>? isTold,
        CancellationToken cancellationToken
    )
    {
        List<PreflightCheck> checks = [];
        var step = "libraries";
        try
        {
            NativeLibraryCheck.Run();
            checks.Add(PreflightCheck.Ok(step, "all native libraries load and compute"));

            step = "settings";
            await using var server = build();
            foreach (var validator in server.Services.GetServices<IAsyncStartupValidator>())
                await validator.ValidateAsync(cancellationToken);
            checks.Add(PreflightCheck.Ok(step, "they are valid, and the files that they name are readable"));

            if (server.Services.GetService<RelayTls>() is { } tls)
                checks.Add(Certificate(tls, TimeProvider.System.GetUtcNow()));
            step = "storage";
            checks.AddRange(await checkStorage(server.Services, cancellationToken));
        }
        catch (Exception failure) when (ServerProgram.Sentence(failure, isTold) is { } sentence)
        {
            checks.Add(PreflightCheck.Failed(step, sentence));
        }

        return checks;
    }

    private static PreflightCheck Certificate(RelayTls tls, DateTimeOffset now)
    {
        const string Name = "certificate";
        var own = tls.Identity.Certificate;

        // Not a failure: a relay starts with overdue lists, and gets newer ones from the grid.
        if (tls.Authorities.Verify(own, CertificateRole.Relay, now).Refusal is { } overdue)
            return PreflightCheck.Warning(Name, $"AuthoritiesFile is out of date: {overdue.Detail}");
        var status = own.NotAfter - now < ExpiresSoon ? PreflightStatus.Warning : PreflightStatus.Ok;
        return new(Name, status, $"{own.Identity} is valid until {own.NotAfter:u}");
    }
}
