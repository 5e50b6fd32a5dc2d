using System.Diagnostics;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>Shows what is asked and waits for the one button: a GPIO line where the device has one, else Enter.</summary>
internal static class DeviceButton
{
    private const int SteadyReadings = 3;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(10),
        Patience = TimeSpan.FromMinutes(2);

    public static Option<bool> Yes() => Inputs.Flag("--yes", "Approve without asking; not on a device with a button");

    /// <summary>The file that names the button's line.</summary>
    public static string SettingIn(string directory) => Path.Combine(directory, "button");

    /// <summary>Ends the command unless the user approves. <paramref name="yes"/> is null for a command without that option.</summary>
    public static async Task AskAsync(Invocation run, string directory, Report what, bool? yes)
    {
        new Screen(Console.Error, Console.Error, json: false, terminal: false).Show(what);
        if (File.Exists(SettingIn(directory)))
        {
            if (yes is true)
                throw CommandEndedException.Usage("this device approves with its button alone", "leave out --yes");
            run.Screen.Progress("press the button to approve");
            if (!await IsPressedAsync(new GpioLine(File.ReadAllText(SettingIn(directory)).Trim()), Patience, run.Cancellation))
                throw NotApproved();
        }
        else if (yes is not true)
        {
            if (Console.IsInputRedirected)
                throw CommandEndedException.Usage(
                    "an approval is confirmed on a terminal",
                    yes is null
                        ? "or with the button of 'vaultgrid device init --button'"
                        : "a script that has checked what it asks for gives --yes"
                );

            // An Enter that was typed while the device waited for a node has seen nothing.
            while (Console.KeyAvailable)
                Console.ReadKey(intercept: true);
            run.Screen.Progress("press Enter to approve, any other key to refuse");
            while (!Console.KeyAvailable)
                await Task.Delay(Poll, run.Cancellation);
            if (Console.ReadKey(intercept: true).Key != ConsoleKey.Enter)
                throw NotApproved();
        }
    }

    /// <summary>Released first, then pressed: a button that is stuck, or a spike on its line, approves nothing.</summary>
    public static async Task<bool> IsPressedAsync(GpioLine line, TimeSpan patience, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        foreach (var level in (bool[])[false, true])
        {
            for (var steady = 0; steady < SteadyReadings; steady = line.IsHigh == level ? steady + 1 : 0)
            {
                if (Stopwatch.GetElapsedTime(began) > patience)
                    return false;
                await Task.Delay(Poll, cancellationToken);
            }
        }

        return true;
    }

    private static CommandEndedException NotApproved() => new(ExitCode.Refused, "cancelled", "not approved");
}
