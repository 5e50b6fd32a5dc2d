namespace VaultGrid.Testing;

/// <summary>The scripts of tests/independent.</summary>
public static class NodeScripts
{
    private static readonly string Folder = Repository.PathOf("tests", "independent");

    /// <summary>Runs a script over a demo's report; it prints what it checked and ends with 0 only where all of it held.</summary>
    public static Task<CommandResult> RunAsync(string script, string report) => Command.RunAsync("node", [script, report], Folder);
}
