using VaultGrid.Client;

namespace VaultGrid.Cli.Pins;

internal static class PinsCommands
{
    public static Command Group() =>
        new GroupCommand(
            "pins",
            "The file by which a client verifies the grid's answers",
            new PinsNewCommand(),
            new PinsShowCommand(),
            new PinsUpdateCommand(),
            new PinsAddCommand(),
            new PinsForgetCommand()
        );

    public static GridPins Need(Invocation run) =>
        run.Pins ?? throw CommandEndedException.Usage("no pins file is given", $"give --pins FILE or {GridPins.Variable}");

    /// <summary>For commands whose only job is to change the file.</summary>
    public static void CheckSaved(GridPins pins)
    {
        if (pins.SaveFailure is { } failure)
            throw CommandEndedException.Usage(failure);
    }
}
