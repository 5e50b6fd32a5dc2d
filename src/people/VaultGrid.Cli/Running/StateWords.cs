namespace VaultGrid.Cli.Running;

/// <summary>The API's states in the console's words (words.js): for people, only a deposit is "held".</summary>
internal static class StateWords
{
    public static string OfNode(string phase) => phase == "held" ? "suspended" : phase;

    public static string OfHolder(string state) =>
        state switch
        {
            "held" => "has its share",
            "missing" => "lacks its share",
            _ => state,
        };
}
