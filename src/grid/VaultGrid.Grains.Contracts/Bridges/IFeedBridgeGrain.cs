namespace VaultGrid.Grains;

/// <summary>The entrance to the feed of events (key: <see cref="IGridGrain.Key"/>). It checks no rights.</summary>
[Alias("vg.bridge.feed.v1")]
public interface IFeedBridgeGrain : IGrainWithStringKey
{
    /// <summary>A page of events.</summary>
    [Alias("list")]
    Task<Answer<FeedPage>> ListAsync(FeedQuery query, CancellationToken cancellationToken);

    /// <summary>The event at a cursor.</summary>
    [Alias("get")]
    Task<Answer<FeedEvent>> GetAsync(string cursor, CancellationToken cancellationToken);
}
