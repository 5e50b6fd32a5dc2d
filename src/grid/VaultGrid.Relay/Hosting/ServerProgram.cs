using System.CommandLine;
using System.CommandLine.Invocation;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using VaultGrid.Telemetry;

namespace VaultGrid.Relay;

/// <summary>
/// What <c>vaultgrid-relay</c> and <c>vaultgrid-silo</c> do alike as programs. Exit codes: 0 stopped as told, 1 it can't run, 2 usage.
/// </summary>
public static class ServerProgram
{
    private const int Usage = 2;

    /// <summary>Does what the arguments say, and gives the exit code.</summary>
    public static async Task<int> InvokeAsync(RootCommand root, string[] arguments)
    {
        ArgumentNullException.ThrowIfNull(root);
        var parsed = root.Parse(arguments);

        // A word that nobody knows may be the rest of a value with spaces, such as a connection string.
        if (parsed.Action is ParseErrorAction && parsed.UnmatchedTokens.Any(word => word.AsSpan().ContainsAny("=@/")))
        {
            await Console.Error.WriteLineAsync("error: an argument belongs to no option (not shown: it may hold a secret); see --help");
            return Usage;
        }

        // The host takes up to 30 s to stop in order; the parser would end the process after 2.
        var code = await parsed.InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromSeconds(40) });
        return parsed.Errors.Count > 0 ? Usage : code;
    }

    /// <summary>Adds a JSON file to the configuration.</summary>
    /// <returns>Null, or in a sentence why it can't be added.</returns>
    public static string? AddFile(ConfigurationManager configuration, string file)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        if (Directory.Exists(file))
            return $"{file} is a directory, not a configuration file";
        if (!File.Exists(file))
            return $"there is no configuration file {file}";

        using var stream = File.OpenRead(file);
        if (!SettingsText.Load(stream, file).Is(out var utf8, out var refusal))
            return refusal.Detail;
        try
        {
            configuration.Sources.Add(new SettingsFile(utf8));
            return null;
        }
        catch (Exception fault) when (fault is FormatException or InvalidOperationException)
        {
            return $"{file} can't be read ({JsonFault.InConfiguration(fault)})";
        }
    }

    /// <summary>Checks the sections that silo and relay have alike, before the libraries that read them quote a wrong value.</summary>
    /// <returns>Null, or in a sentence what is wrong.</returns>
    public static string? CommonFault(IConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var level = configuration
            .GetSection("Logging")
            .AsEnumerable()
            .FirstOrDefault(setting =>
                setting.Key.Contains(":LogLevel:", StringComparison.OrdinalIgnoreCase)
                && setting.Value is { Length: > 0 }
                && !Enum.TryParse<LogLevel>(setting.Value, ignoreCase: true, out _)
            );
        return level.Key is { } path
            ? $"{path} is one of {string.Join(", ", Enum.GetNames<LogLevel>())}"
            : SettingsBinder.Bind<TelemetryOptions>(configuration.GetSection(TelemetryOptions.Section)).Refusal?.Detail;
    }

    /// <summary>
    /// Logs warnings, or what the section <c>Logging</c> asks for, to standard error. Filters that the section may override are added
    /// before.
    /// </summary>
    public static void AddLogging(WebApplicationBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        builder.Logging.SetMinimumLevel(LogLevel.Warning);

        // Why it can't start is told in one sentence on leaving, not with a stack trace as well.
        builder.Logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.Critical);
        builder.Logging.AddConfiguration(builder.Configuration.GetSection("Logging"));
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true);
        builder.Services.Configure<ConsoleLoggerOptions>(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
    }

    /// <summary>Why a server can't run, in a sentence for its operator; null for a fault of the program.</summary>
    /// <param name="failure">What was thrown.</param>
    /// <param name="isTold">True for further failures whose message is such a sentence.</param>
    public static string? Sentence(Exception failure, Func<Exception, bool>? isTold = null) =>
        failure switch
        {
            OptionsValidationException options => string.Join("; ", options.Failures),
            RelayStartException or InvalidDataException or FormatException or IOException or UnauthorizedAccessException => failure.Message,
            DllNotFoundException or EntryPointNotFoundException or NativeCallException or LockedMemoryException => failure.Message,

            // The binder's own words quote the value, and end in the setting's path and type.
            InvalidOperationException { InnerException: FormatException or ArgumentException } => failure.Message.Split("' at '")
                is [_, .., var place]
                ? $"the value at '{place.Split('\'')[0]}' can't be read"
                : failure.Message,
            InvalidOperationException { InnerException: { } inner } => Sentence(inner, isTold) ?? failure.Message,
            AggregateException { InnerExceptions: [var only] } => Sentence(only, isTold),
            _ => isTold?.Invoke(failure) == true ? failure.Message : null,
        };
}
