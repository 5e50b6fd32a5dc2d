using System.CommandLine.Help;
using System.CommandLine.Invocation;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Audit;
using VaultGrid.Cli.Ca;
using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Dpk;
using VaultGrid.Cli.Grids;
using VaultGrid.Cli.Help;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Operators;
using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Relays;
using VaultGrid.Cli.Requests;
using VaultGrid.Cli.Rights;
using VaultGrid.Cli.Threshold;
using VaultGrid.Cli.Trusts;
using VaultGrid.Cli.Verifying;
using VaultGrid.Cli.Wallets;

namespace VaultGrid.Cli;

/// <summary>The whole command line. No other file outside <c>Addons</c> names an add-on.</summary>
internal static class CommandLine
{
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments.Length == 0)
        {
            await Console.Out.WriteAsync(Overview.Of(Root()));

            // A script whose command came out empty must not look as if it had succeeded.
            return (int)ExitCode.Usage;
        }

        var parsed = Parse(arguments);
        if (parsed.Action is ParseErrorAction || (parsed.Action is null && parsed.Errors.Count > 0))
            return Misused(parsed, arguments);

        var configuration = new InvocationConfiguration
        {
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = TimeSpan.FromSeconds(15),
        };
        return await parsed.InvokeAsync(configuration);
    }

    /// <summary>Runs a command as a part of another, with all its checks. Its answer is not shown.</summary>
    public static Task<Report> CallAsync(this Invocation caller, params IEnumerable<string> arguments)
    {
        var parsed = Parse([.. arguments]);
        return parsed.Errors is [var error, ..]
            ? throw CommandEndedException.Usage(ParserWords.Plain(error.Message))
            : ((LeafCommand)parsed.CommandResult.Command).RunForAsync(caller, parsed);
    }

    /// <summary>The tree of commands.</summary>
    /// <param name="firstWord">If it names a group, the others are left out: building them all takes longer than most commands run.</param>
    public static RootCommand Root(string? firstWord = null)
    {
        var root = new RootCommand("VaultGrid: keys for custody, held by enclaves and used only as approved");
        foreach (var option in CommonOptions.All)
            root.Options.Add(option);
        foreach (var option in root.Options.OfType<HelpOption>())
            option.Action = new HelpWithExamples((HelpAction)option.Action!);
        var all = Groups();
        var named = Array.FindAll(all, group => group.Name == firstWord);
        foreach (var (_, create) in named.Length > 0 ? named : all)
            root.Subcommands.Add(create());
        return root;
    }

    private static (string Name, Func<Command> Create)[] Groups() =>
        [
            ("ca", CaCommands.Group),
            ("keygen", () => new KeygenCommand()),
            ("node", NodeCommands.Group),
            ("cluster", ClusterCommands.Group),
            ("key", KeyCommands.Group),
            ("policy", PolicyCommands.Group),
            ("request", RequestCommands.Group),
            ("rights", RightsCommands.Group),
            ("wallet", WalletCommands.Group),
            ("case", Cases.CaseCommands.Group),
            ("chain", ChainCheckCommand.Group),
            ("events", () => new Events.EventsCommand()),
            ("webhook", Webhooks.WebhookCommands.Group),
            ("screener", () => new Screeners.ScreenerCommand()),
            ("threshold", ThresholdCommands.Group),
            ("audit", AuditCommands.Group),
            ("approve", () => new ApproveCommand()),
            ("approver", () => new Approvers.ApproverCommand()),
            ("reject", () => new RejectCommand()),
            ("sign", () => new SignCommand()),
            ("verify", () => VerifyCommands.Group(new RegistryCheck())),
            ("trust", TrustCommands.Group),
            ("operator", OperatorCommands.Group),
            ("domain", DomainCommands.Group),
            ("encrypt", () => new EncryptCommand()),
            ("decrypt", () => new DecryptCommand()),
            ("hsm", HsmCommands.Group),
            ("device", UserDevices.DeviceCommands.Group),
            ("agent", () => new Agents.AgentCommand()),
            ("dpk", DpkCommands.Group),
            ("relay", RelayCommands.Group),
            ("pins", Pins.PinsCommands.Group),
            ("grid", GridCommands.Group),
            ("doctor", () => new Doctor.DoctorCommand()),
            ("completion", () => new CompletionCommand()),
            ("man", () => new ManCommand()),
        ];

    private static ParseResult Parse(string[] arguments)
    {
        // No response files: an argument that starts with @ means itself.
        var configuration = new ParserConfiguration { ResponseFileTokenReplacer = null };
        var root = Root(arguments.FirstOrDefault());
        var parsed = root.Parse(arguments, configuration);

        // With a request, 'key backup verify' backs up a key of that name, as it did before there was such a command.
        if (
            parsed.CommandResult.Command is not Backups.BackupVerifyCommand verify
            || !arguments.Any(word => word.StartsWith("--request", StringComparison.Ordinal))
        )
            return parsed;
        verify.Parents.OfType<Command>().Single().Subcommands.Remove(verify);
        return root.Parse(arguments, configuration);
    }

    private static int Misused(ParseResult parsed, string[] arguments)
    {
        var screen = new Screen(
            Console.Out,
            Console.Error,
            parsed.Tokens.Any(token => token.Value == CommonOptions.Json.Name),
            terminal: false
        )
        {
            Secrets = new GivenSecrets(arguments),
        };

        // A word that nobody knows is why something else is missing.
        var what = parsed
            .Errors.Select(error => error.Message)
            .OrderByDescending(message => parsed.UnmatchedTokens.Any(word => message.Contains($"'{word}'", StringComparison.Ordinal)))
            .FirstOrDefault()
            ?? "the command line can't be read";
        var command = string.Join(' ', Path(parsed.CommandResult));
        screen.Error(CommandEndedException.Usage(ParserWords.Plain(what), $"see '{command} --help'"));
        return (int)ExitCode.Usage;
    }

    private static IEnumerable<string> Path(System.CommandLine.Parsing.CommandResult result) =>
        result.Parent is System.CommandLine.Parsing.CommandResult parent ? Path(parent).Append(result.Command.Name) : ["vaultgrid"];
}
