using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Webhooks;

/// <summary>Webhooks, with what their owners ask of their deliveries. Their keys are stored sealed, and are read that way.</summary>
public interface IWebhookStore
{
    /// <summary>Adds a webhook that starts behind a cursor. False where its name is taken.</summary>
    Task<bool> AddAsync(Webhook webhook, string after);

    /// <summary>Stores a webhook's next version with these events. False where the stored version is not the one before.</summary>
    Task<bool> SaveAsync(Webhook webhook, params IReadOnlyList<NewEvent> events);

    /// <summary>Removes a webhook with its deliveries and tries.</summary>
    Task RemoveAsync(Webhook webhook);

    /// <summary>All webhooks, in order of name.</summary>
    Task<IReadOnlyList<Webhook>> ListAsync(CancellationToken cancellationToken);

    /// <summary>One webhook.</summary>
    Task<Webhook?> FindAsync(string name, CancellationToken cancellationToken);

    /// <summary>Counts the deliveries that wait for a try, and those that were given up.</summary>
    Task<(long Pending, long Failed)> CountAsync(Webhook webhook, CancellationToken cancellationToken);

    /// <summary>The webhooks for which events wait, each with the time of its oldest.</summary>
    Task<IReadOnlyList<(string Name, DateTimeOffset Oldest)>> ListBacklogsAsync(CancellationToken cancellationToken);

    /// <summary>Tries below a position, newest first, each with its position.</summary>
    Task<IReadOnlyList<(long Position, WebhookTryReport Try)>> ListTriesAsync(
        Webhook webhook,
        long below,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>Makes one event's delivery due, or all whose last try failed. False where there is none.</summary>
    Task<bool> ResendAsync(Webhook webhook, string? eventId, DateTimeOffset now);
}
