using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using VaultGrid.Telemetry;

namespace VaultGrid.Platform;

/// <summary>
/// The commands under <c>vaultgrid-relay platform</c>. They work on the directory, also while the platform runs: administration needs ssh
/// and no service of its own.
/// </summary>
public static class PlatformCommands
{
    private static readonly Option<DirectoryInfo> Home = new("--dir")
    {
        Description = "The platform's directory",
        HelpName = "DIR",
        Required = true,
    };
    private static readonly Option<bool> Json = new("--json") { Description = "Print one JSON document" };

    public static Command Group() =>
        new("platform", "Carry users' sealed instructions to isolated nodes, and account for them (docs/more/isolated-nodes.md).")
        {
            Init(),
            Add(),
            Invite(),
            User(),
            Statement(),
            Run(),
        };

    private static Command Init()
    {
        var name = new Option<string>("--name") { Description = "What users call it (the directory's name)", HelpName = "NAME" };
        var address = new Option<string>("--address")
        {
            Description = "Where devices and nodes reach it",
            HelpName = "HOST:PORT",
            Required = true,
        };
        var command = new Command("init", "Make a platform: its key, platform.json and platform.card.")
        {
            Home,
            name,
            address,
            PlatformKey.Passphrase,
            Json,
        };
        foreach (var (option, value, meaning) in HardwareLock.Options)
            command.Add(new Option<string>(option) { Description = meaning, HelpName = value });
        return Doing(command, (given, _) =>
        {
            if (!PlatformCard.CheckAddress(given.GetRequiredValue(address)).Is(out var where, out var refusal))
                return refusal;
            var (directory, endpoint) = (given.GetRequiredValue(Home), new Uri($"tcp://{where}"));
            var own =
                endpoint.HostNameType == UriHostNameType.IPv6 ? endpoint.Host
                : endpoint.IsLoopback ? "127.0.0.1"
                : "0.0.0.0";
            var settings = new PlatformSettings
            {
                Name = given.GetValue(name) ?? directory.Name,
                Address = where,
                Listen = $"{own}:{endpoint.Port}",
            };
            if (PlatformHome.Obstacle(directory.FullName, settings) is { } obstacle)
                return obstacle;
            return Using(PlatformKey.Create(directory.FullName, given), key =>
                Using(PlatformHome.Create(directory.FullName, settings, key.Public), home => Show(
                        given,
                        new()
                        {
                            ["platform"] = settings.Name,
                            ["fingerprint"] = home.Card.Fingerprint.ToString(),
                            ["card"] = PlatformHome.CardIn(directory.FullName),
                        }
                    ))
            );
        });
    }

    private static Command Add()
    {
        var node = new Option<FileInfo>("--node")
        {
            Description = "The node's card",
            HelpName = "FILE",
            Required = true,
        };
        return AtHome(new("add", "Serve one more isolated node.") { Home, node, Json }, (given, home, _) =>
            OwnFiles
                .ReadCard<NodeCard>(given.GetRequiredValue(node).FullName)
                .Then(home.Nodes.Add)
                .Then(card => Show(given, new() { ["node"] = card.Name, ["fingerprint"] = card.Fingerprint.ToString() }))
        );
    }

    private static Command Invite()
    {
        var user = new Argument<string>("USER") { Description = "The user's name; a new one makes the user" };
        var days = new Option<byte>("--days")
        {
            Description = "How long it holds, up to 255",
            HelpName = "N",
            DefaultValueFactory = _ => 7,
        };
        var command = new Command("invite", "Print a signed invitation, with which one device enrols.")
        {
            user,
            Home,
            days,
            PlatformKey.Passphrase,
        };
        return AtHome(command, (given, home, _) =>
            Using(PlatformKey.Open(given.GetRequiredValue(Home).FullName, given), key =>
                home.Invite(key, given.GetRequiredValue(user), TimeSpan.FromDays(given.GetValue(days)))
                    .Then<string>(invitation => invitation.ToText())
            )
        );
    }

    private static Command User()
    {
        var user = new Argument<string>("USER") { Description = "The user's name" };
        var credit = new Option<decimal?>("--add-credit")
        {
            Description = "Add to the credit; from then on the user is served while there is some",
            HelpName = "AMOUNT",
        };
        var limit = new Option<long?>("--requests-per-day") { Description = "The user's own limit; 0 suspends", HelpName = "N" };
        return AtHome(new("user", "Show or change a user's credit and limit.") { user, Home, credit, limit, Json }, (given, home, _) => home
                .Ledger.Change(given.GetRequiredValue(user), given.GetValue(credit), given.GetValue(limit))
                .Then(terms =>
                    Show(
                        given,
                        new()
                        {
                            ["user"] = terms.Name,
                            ["credit"] = terms.Credit,
                            ["requestsPerDay"] = terms.RequestsPerDay,
                        }
                    )
                ));
    }

    private static Command Statement()
    {
        var user = new Option<string>("--user") { Description = "One user (all)", HelpName = "NAME" };
        var month = new Option<string>("--month") { Description = "Such as 2026-12 (this month)", HelpName = "MONTH" };
        return AtHome(
            new("statement", "Print what users have used and what it costs, by day, as CSV or JSON.") { Home, user, month, Json },
            (given, home, _) =>
            {
                var (name, when) = (given.GetValue(user), home.Time.GetUtcNow());
                if (given.GetValue(month) is { } text && !UsageStatement.ParseMonth(text).Is(out when, out var refusal))
                    return refusal;
                if (name is not null && home.Ledger.Find(name).Refusal is { } unknown)
                    return unknown;
                var statements = home
                    .Ledger.Users()
                    .Where(terms => name is null || terms.Name == name)
                    .Select(terms => home.Ledger.StatementOf(terms, when));
                return given.GetValue(Json)
                    ? $"{new JsonArray([.. statements.Select(one => one.ToJson())])}\n"
                    : UsageStatement.ToCsv(statements);
            }
        );
    }

    private static Command Run()
    {
        var command = new Command("run", "Serve until stopped.") { Home, PlatformKey.Passphrase };
        var flags = new MonitorFlags(command);
        return AtHome(command, (given, home, stop) =>
            Using(PlatformKey.Open(given.GetRequiredValue(Home).FullName, given), key =>
                ServeAsync(home, key, flags.Of(given), stop).GetAwaiter().GetResult()
            )
        );
    }

    private static async Task<Outcome<string>> ServeAsync(
        PlatformHome home,
        SecretIdentity key,
        MonitorOptions options,
        CancellationToken stop
    )
    {
        try
        {
            using var monitor = new PlatformMonitor(home);
            await using var server = new PlatformServer(home, key, new TcpListener(IPEndPoint.Parse(home.Settings.Listen)), monitor.Count);
            await using var monitoring = await monitor.StartAsync(server, options);
            await Console.Error.WriteLineAsync(
                $"vaultgrid-relay: the platform '{home.Card.Name}' listens on {home.Settings.Listen}",
                CancellationToken.None
            );
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return "";
        }
        catch (SocketException taken)
        {
            return new Refusal(
                RefusalCode.GridUnavailable,
                $"can't listen on {home.Settings.Listen} (Listen in platform.json): {taken.Message}"
            );
        }
    }

    private static Outcome<string> Show(ParseResult given, JsonObject fields) =>
        given.GetValue(Json) ? $"{fields}\n" : string.Concat(fields.Select(field => $"{field.Key, -15} {field.Value ?? "-"}\n"));

    private static Outcome<string> Using<T>(Outcome<T> opened, Func<T, Outcome<string>> use)
        where T : IDisposable =>
        opened.Then(value =>
        {
            using (value)
                return use(value);
        });

    private static Command AtHome(Command command, Func<ParseResult, PlatformHome, CancellationToken, Outcome<string>> work) =>
        Doing(command, (given, stop) => Using(PlatformHome.Open(given.GetRequiredValue(Home).FullName), home => work(given, home, stop)));

    internal static Command Doing(Command command, Func<ParseResult, CancellationToken, Outcome<string>> work)
    {
        command.SetAction(
            async (given, stop) =>
            {
                Outcome<string> outcome;
                try
                {
                    outcome = await Task.Run(() => work(given, stop), CancellationToken.None);
                }
                catch (Exception failed)
                    when (failed is IOException or UnauthorizedAccessException or SqliteException or DllNotFoundException)
                {
                    outcome = new Refusal(RefusalCode.GridUnavailable, failed.Message);
                }

                if (outcome.Is(out var text, out var refusal))
                    await given.InvocationConfiguration.Output.WriteAsync(text, CancellationToken.None);
                else
                    await given.InvocationConfiguration.Error.WriteLineAsync(
                        $"vaultgrid-relay: error: {refusal.Detail}",
                        CancellationToken.None
                    );
                return refusal is null ? 0
                    : refusal.Code == RefusalCode.InputMalformed ? 2
                    : 1;
            }
        );
        return command;
    }
}
