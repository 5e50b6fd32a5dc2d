namespace VaultGrid.Cli.Policies;

internal static class PolicyCommands
{
    public static Command Group() =>
        new GroupCommand("policy", "What policies allow, before they are asked", new PolicyShowCommand(), new PolicyTestCommand());
}
