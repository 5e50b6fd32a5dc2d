namespace VaultGrid.Cli.Grids;

internal static class GridCommands
{
    public static Command Group() =>
        new GroupCommand(
            "grid",
            "The grid as a whole",
            new GridUpCommand(),
            new Guides.GridInitCommand(),
            new Guides.GridRebuildCommand(),
            new Guides.AdminReplaceCommand(),
            new GridStatusCommand(),
            new Routine.GridRoutineCommand(),
            new Routine.GridCertificateCommand(),
            new GridUseCommand()
        );
}
