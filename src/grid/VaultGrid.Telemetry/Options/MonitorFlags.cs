using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;

namespace VaultGrid.Telemetry;

/// <summary>The command-line options of every service that has a <see cref="ServiceMonitor"/>.</summary>
public sealed class MonitorFlags
{
    /// <summary>Adds them to a command.</summary>
    public MonitorFlags(Command command)
    {
        command.Options.Add(Listen);
        command.Options.Add(Collector);
    }

    public Option<IPEndPoint?> Listen { get; } =
        new("--monitor")
        {
            Description = "Serve /health/live, /health/ready and /metrics here, over plain HTTP",
            HelpName = "IP:PORT",
            CustomParser = given =>
                IPEndPoint.TryParse(given.Tokens[0].Value, out var endpoint) && endpoint.Port != 0
                    ? endpoint
                    : Misused<IPEndPoint>(given, "--monitor takes an IP address and a port, such as 127.0.0.1:9465"),
        };

    public Option<Uri?> Collector { get; } =
        new("--collector")
        {
            Description = "Send metrics to this OpenTelemetry collector, by OTLP over HTTP",
            HelpName = "URL",
            CustomParser = given =>
                Uri.TryCreate(given.Tokens[0].Value, UriKind.Absolute, out var url) && TelemetryOptionsCheck.IsCollector(url)
                    ? url
                    : Misused<Uri>(given, "--collector takes an address without credentials, such as http://127.0.0.1:4318"),
        };

    public MonitorOptions Of(ParseResult given) => new(given.GetValue(Listen), given.GetValue(Collector));

    private static T? Misused<T>(ArgumentResult given, string expected)
        where T : class
    {
        given.AddError(expected);
        return null;
    }
}
