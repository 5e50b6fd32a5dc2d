using System.Reflection;

/// <summary>
/// The far end of <see cref="VaultGrid.Guards.WarmTests"/>, which the runtime finds by this name and calls in the tests' own process before
/// their <c>Main</c>. For each line that comes (a check, then switches, behind tabs) it leaves the check out, runs the tests and answers
/// with their exit code.
/// </summary>
internal static class StartupHook
{
    public const string Variable = "DOTNET_STARTUP_HOOKS",
        Answer = "guards: ";

    private const byte LeftOut = 2;

    public static void Initialize()
    {
        Environment.SetEnvironmentVariable(Variable, null);
        var (input, output) = (Console.In, Console.Out);
        var state = (byte[])
            Assembly
                .Load(Path.GetFileNameWithoutExtension(VaultGrid.Guards.Watching.ListIn(AppContext.BaseDirectory)))
                .GetType($"{VaultGrid.Guards.Watching.Namespace}.{VaultGrid.Guards.Watching.Type}")!
                .GetField("State")!
                .GetValue(null)!;

        // Not through Main, which ends the process some seconds after its run.
        var runners = Type.GetType("Xunit.Runner.InProc.SystemConsole.ConsoleRunner, xunit.v3.runner.inproc.console", throwOnError: true)!;
        var run = runners.GetMethod("EntryPoint")!;
        while (input.ReadLine()?.Split('\t') is [var site, .. var switches])
        {
            Array.Clear(state);
            if (int.TryParse(site, out var number))
                state[number] = LeftOut;
            using var runner = (IDisposable)Activator.CreateInstance(runners, switches, Assembly.GetEntryAssembly())!;
            output.WriteLine(
                $"\n{Answer}{((Task<int>)run.Invoke(runner, [.. run.GetParameters().Select(parameter => parameter.DefaultValue)])!).Result}"
            );
        }

        Environment.Exit(0);
    }
}
