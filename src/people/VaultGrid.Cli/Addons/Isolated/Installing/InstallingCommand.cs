using System.Runtime.Versioning;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A command on the installed program. It never opens the device's directory.</summary>
internal abstract class InstallingCommand(string name, string description)
    : LeafCommand(name, description, $"vaultgrid device {name} --prefix /usr/local")
{
    private readonly Option<string?> _prefix = Inputs.Optional("--prefix DIR", "The directory above bin/ and lib/ (~/.local)");

    [SupportedOSPlatform("linux")]
    protected abstract Report Work(Invocation run, Installation installation);

    protected sealed override Task<Report> RunAsync(Invocation run) =>
        OperatingSystem.IsLinux()
            ? Task.FromResult(Work(run, new Installation(run.Get(_prefix) ?? Path.Combine(Home(), ".local"))))
            : throw CommandEndedException.Usage("the device's program runs on Linux only");

    private static string Home() =>
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) is { Length: > 0 } home
            ? home
            : throw CommandEndedException.Usage("you have no home directory", "name a place with --prefix");
}
