namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// A client pins the first key under its name. Otherwise the grid would choose which key that name means at its first use.
/// </summary>
internal static class ClientPins
{
    /// <summary>The step in which clients get their files, due for them once more when the key is made.</summary>
    public static Step After(Step files, Turn turn, GridDescription grid, Joining joining, Func<bool> isMade)
    {
        return files with { IsDoneBy = who => files.IsDoneBy(who) && !IsDue(who), DoAsync = DoAsync };

        bool IsDue(Participant who) =>
            grid.ClientKeys.Any(client => client.Who == who) && isMade() && !turn.Folder.IsMarked($"{who.Stem}.pins", $"{grid.Key}");

        async Task DoAsync()
        {
            await files.DoAsync();
            if (!IsDue(turn.Me!))
                return;
            joining.ConnectAs(grid.ClientKeys.Single(client => client.Who == turn.Me));
            await turn.PatientlyAsync(() => PinAsync(turn, grid));
            turn.Folder.Mark($"{turn.Me!.Stem}.pins", $"{grid.Key}");
        }
    }

    private static async Task PinAsync(Turn turn, GridDescription grid)
    {
        try
        {
            var shown = await turn.Run.CallAsync("key", "show", $"{grid.Key}", "--cluster", $"{grid.Clusters[0]}");
            turn.Result("pinned", $"pinned '{grid.Key}'", (string)shown.Json["key"]!);
        }
        catch (CommandEndedException refused) when (refused.Code == RefusalCode.CallerRefused.Name())
        {
            turn.Said.Line($"{turn.Me} has no right to see '{grid.Key}', and so nothing to pin");
        }
    }
}
