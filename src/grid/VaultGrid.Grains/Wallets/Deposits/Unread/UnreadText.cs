namespace VaultGrid.Grains.Wallets;

/// <summary>Unread blocks in the words of alarms and reports.</summary>
internal static class UnreadText
{
    public static string Blocks(this UnreadBlocks entry) =>
        entry.From == entry.Through ? $"block {entry.From}" : $"blocks {entry.From} to {entry.Through}";

    public static string Words(this UnreadBlocks entry)
    {
        var what = entry.Cause == UnreadCause.Blocks ? entry.Blocks() : $"the {Name(entry.Cause)} of {entry.Blocks()}";
        var which = entry.Transactions is [var first, ..] ? $", first of the transaction {first.Hash}" : "";
        return $"{what} can't be read{which} ({entry.Detail})";
    }

    private static string Name(UnreadCause cause) => cause.ToString().ToLowerInvariant();
}
