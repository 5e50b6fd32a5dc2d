using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A command that needs the device's key.</summary>
internal abstract class UnlockedCommand(string name, string description, string example) : DeviceCommand(name, description, example)
{
    private readonly Option<string?> _platform = Inputs.Optional("--platform NAME", "The platform to try first");
    private readonly Option<TimeSpan?> _patience = Inputs.Span(
        "--patience",
        "How long each platform has to bring the node's answer [default: 1m]"
    );

    protected virtual TimeSpan? LifeOf(Invocation run) => null;

    protected abstract Task<Report> WorkAsync(Invocation run, UserDevice device);

    protected sealed override async Task<Report> WorkAsync(Invocation run)
    {
        var (home, usual) = (HomeOf(run), new DeviceOptions());
        var options = usual with
        {
            Platform = run.Get(_platform) is { } name ? Named(home.Platforms.All(), name, "platform").Name : null,
            Patience = run.Get(_patience) ?? usual.Patience,
            Life = LifeOf(run) ?? (run.Get(_patience) is { } patience ? usual.Life + patience : usual.Life),
            Progress = run.Screen.Progress,
        };
        if (options.Life > Request.LongestLife)
            throw CommandEndedException.Usage($"an instruction lives for {Request.LongestLife.Days} days at most");
        using var identity = DeviceKey.Open(run, DirectoryOf(run));
        using var device = new UserDevice(home, identity, options);
        return await WorkAsync(run, device);
    }

    protected static T Named<T>(IReadOnlyList<T> cards, string name, string kind)
        where T : Card =>
        cards.FirstOrDefault(card => card.Name == name)
        ?? throw CommandEndedException.Usage($"this device knows no {kind} '{name}'", "'vaultgrid device status' lists them");
}
