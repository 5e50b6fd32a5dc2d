using Microsoft.AspNetCore.Connections.Features;

namespace VaultGrid.Relay;

/// <summary>
/// Reads the feed for a caller who may wait. No wait outlasts the relay's own time limit, or keeps the relay from stopping.
/// </summary>
internal static class EventPolling
{
    // The rest of the time limit is for the way to the grid and back.
    private const double ShareOfLimit = 0.75;

    public static async Task<Outcome<EventPage>> ListAsync(HttpContext http, EventQuery query)
    {
        if (query.Wait == TimeSpan.Zero)
            return await http.Grid().Events.ListAsync(query, http.RequestAborted);

        var limit = http.RequestServices.GetRequiredService<RelayLimits>().RequestTimeout;
        var longest = TimeSpan.FromSeconds(Math.Max(1, (int)(limit.TotalSeconds * ShareOfLimit)));
        var stopping = http.RequestServices.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, stopping);
        try
        {
            return await http.Grid()
                .Events.ListAsync(query.Wait > longest ? query with { Wait = longest } : query, either.Token)
                .WaitAsync(either.Token);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // A new connection leads to another relay.
            http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
            return new Refusal(RefusalCode.GridUnavailable, "this relay is stopping: ask again with the same cursor");
        }
    }
}
