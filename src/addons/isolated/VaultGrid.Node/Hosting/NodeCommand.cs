using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;

namespace VaultGrid.Node;

/// <summary>The command line of <c>vaultgrid-node</c>.</summary>
public static class NodeCommand
{
    private const int LongestCycle = 3600;

    /// <summary>Runs one command; the exit code.</summary>
    public static int Run(string[] arguments)
    {
        if (arguments is ["--version"] or ["help"] || arguments.Intersect(["--help", "-h"]).Any())
        {
            Console.Out.WriteLine(arguments is ["--version"] ? Software.Version : NodeHelp.Text);
            return ExitCodes.Done;
        }

        return Conclude(() =>
            Find(arguments.FirstOrDefault()) is var (options, run)
                ? Arguments
                    .Parse(arguments[1..], ["--dir", .. options])
                    .Then(given => SettingsOf(given, isNew: arguments[0] is "init" or "unseal").Then(settings => run(settings, given)))
                : Arguments.Misuse("expected a command")
        );
    }

    internal static void Say(string sentence) => Console.Error.WriteLine($"vaultgrid-node: {sentence}");

    /// <summary>Tells how something ended, in a sentence and an exit code.</summary>
    internal static int Conclude(Func<Outcome<Done>> work)
    {
        try
        {
            if (work().Refusal is not { } refusal)
                return ExitCodes.Done;
            Say($"error: {refusal}");
            if (refusal.Code != RefusalCode.InputMalformed)
                return ExitCodes.Refused;
            Say("hint: vaultgrid-node --help");
            return ExitCodes.Usage;
        }
        catch (OperationCanceledException)
        {
            return ExitCodes.Refused;
        }
        catch (Exception failed)
            when (failed is IOException or UnauthorizedAccessException or Win32Exception or DllNotFoundException or LockedMemoryException)
        {
            Say($"error: {failed.Message}");
            return ExitCodes.Fault;
        }
    }

    private static (string[] Options, Func<NodeSettings, Arguments, Outcome<Done>> Run)? Find(string? command) =>
        command switch
        {
            "init" => (["--name", "--meter", "--json", .. InnerOptions.Names], Administration.Init),
            "add" => (["--platform", "--json"], Administration.Add),
            "status" => (["--mailbox", "--gpio", "--json"], Administration.Status),
            "audit" => (["--from", "--folder", "--json"], AuditListing.Print),
            "restore" => (["--name", "--json", .. InnerOptions.Names], Administration.Restore),
            "repair" => (["--name", "--json"], Administration.Repair),
            "unseal" => (InnerOptions.Names, Administration.Unseal),
            "switch" => (["--driver", "--report", "--every", "--mailbox", "--gpio"], RunSwitch),
            "outer" => (["--every", "--mailbox", "--gpio"], (settings, _) =>
                Confine(settings).Then(_ => Parts.Run(Side.Outer, settings, default))
            ),
            "inner" => (["--mailbox", "--gpio"], (settings, _) =>
                Harden(settings).Then(_ => Libraries.Check()).Then(_ => Parts.Run(Side.Inner, settings, default))
            ),
            _ => null,
        };

    private static Outcome<NodeSettings> SettingsOf(Arguments given, bool isNew)
    {
        if (given["--dir"] is not { } path)
            return Arguments.Misuse("--dir is needed");
        var settings = new NodeSettings(new NodeDirectory(path)) { Gpio = given["--gpio"] };
        if (!isNew && !Directory.Exists(settings.Directory.Shared))
        {
            if (!Directory.Exists(settings.Directory.Inner))
                return Arguments.Misuse($"there is no node in {path}: make one with 'vaultgrid-node init'");
            NodeRepair.SharedFiles(settings.Directory);
        }

        if (given["--mailbox"] is { } mailbox)
            settings = settings with { Mailbox = mailbox };
        if (given["--every"] is not { } every)
            return settings;
        return
            double.TryParse(every, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            && seconds is >= 0 and <= LongestCycle
            ? settings with
            {
                Every = TimeSpan.FromSeconds(seconds),
            }
            : Arguments.Misuse($"--every is a number of seconds from 0 to {LongestCycle}");
    }

    // On one machine the outer part writes into mailbox and lamps and nowhere else: a link that it left in shared/ would have the others
    // overwrite the store.
    private static Outcome<Done> Confine(NodeSettings settings) =>
        settings.Gpio is null
            ? Hardening.WithoutDiagnostics(() => Landlock.Restrict([], ["/dev/null", settings.Mailbox, .. settings.Lines.LampFiles]))
            : default(Done);

    // The enclave's own hardening and sandbox, before a secret is read.
    private static Outcome<Done> Harden(NodeSettings settings) =>
        settings
            .Directory.ReadInnerOptions()
            .Then(inner =>
            {
                string[] files =
                [
                    Path.GetFullPath(settings.Mailbox),
                    .. settings.Gpio is null ? [] : Directory.GetFiles(Path.GetFullPath(settings.Gpio)),
                ];
                var places = files.Select(file =>
                    Path.GetDirectoryName(File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file)!
                );
                var options = inner.Enclave with { Writable = inner.Enclave.Writable.AddRange(places) };
                return Hardening.EnterOnLinux(options);
            });

    private static Outcome<Done> RunSwitch(NodeSettings settings, Arguments given)
    {
        ISwitchDriver? driver = (given["--driver"], settings.Gpio) switch
        {
            (null or "process", null) => new ProcessDriver(settings),
            (null or "gpio", not null) => new GpioDriver(settings.Lines, GpioDriver.UsualDischarge),
            ("emulated", null) => new EmulatedDriver(settings),
            _ => null,
        };
        if (driver is null)
            return Arguments.Misuse("--driver is process, emulated or gpio; --gpio DIR goes with the last, and only with it");
        if (driver is GpioDriver && given["--report"] is not null)
            return Arguments.Misuse("--report needs the mailbox, which a switch board lacks: watch such a node at its platforms");
        if (driver is EmulatedDriver)
            Say("warning: both parts run in this one process: never with real keys");

        using var stop = new CancellationTokenSource();
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        if (settings.Gpio is null)
            NodeRepair.BeforeSwitching(settings);
        using var reporting = given["--report"] is { } report ? new ReportingDriver(driver, settings, report) : null;
        Say("switching");
        var ended = new Switch(settings.Directory.Interlock, reporting ?? driver).Run(stop.Token);
        if (ended.Refusal is null)
            settings.Lines.Light(null);
        return ended;

        void Stop(PosixSignalContext context)
        {
            context.Cancel = true;
            stop.Cancel();
        }
    }
}
