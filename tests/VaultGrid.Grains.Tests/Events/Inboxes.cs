namespace VaultGrid.Grains.Tests.Events;

internal static class Inboxes
{
    public static async Task<Posted[]> UntilAsync(this Receiver.Inbox inbox, int count)
    {
        await Wait.UntilAsync($"{count} deliveries", () => inbox.All.Count >= count);
        return [.. inbox.All];
    }
}
