using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceUninstallCommand() : InstallingCommand("uninstall", "Remove the installed program; the device's keys stay")
{
    [SupportedOSPlatform("linux")]
    protected override Report Work(Invocation run, Installation installation)
    {
        if (installation.Current is null)
            throw CommandEndedException.Usage($"nothing is installed as {installation.Link}", "give the --prefix that 'install' was given");

        // Shown first: this may be the file that goes, and the libraries that print come out of it.
        run.Screen.Show(
            new Report(new JsonObject { ["removing"] = installation.Link })
                .Field("removing", installation.Link)
                .Line("the device's keys and cards stay in their directory")
        );
        installation.Uninstall();
        return Report.ShownAlready;
    }
}
