namespace VaultGrid.Chain;

/// <summary>Makes what a node or a contract wrote fit for a terminal and a log.</summary>
internal static class NodeText
{
    public const int MostShown = 300;

    public static string Printable(string text) =>
        string.Concat(text.Take(MostShown).Select(letter => letter is >= ' ' and <= '~' ? letter : '?'));
}
