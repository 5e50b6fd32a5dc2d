namespace VaultGrid.Grains;

/// <summary>An event at its place in the feed.</summary>
/// <param name="Cursor">Its place.</param>
/// <param name="Id">Its id.</param>
/// <param name="Type">Its type, such as <c>payment.final</c>.</param>
/// <param name="Time">When its change was made.</param>
/// <param name="Version">Grows with each change of its resource.</param>
/// <param name="Account">The wallet account that it belongs to.</param>
/// <param name="Audience">Events with equal audiences are seen by the same callers.</param>
/// <param name="Body">Its resource.</param>
[GenerateSerializer, Immutable, Alias("vg.event.v1")]
public sealed record FeedEvent(
    [property: Id(0)] string Cursor,
    [property: Id(1)] string Id,
    [property: Id(2)] string Type,
    [property: Id(3)] DateTimeOffset Time,
    [property: Id(4)] long Version,
    [property: Id(5)] string? Account,
    [property: Id(6)] string Audience,
    [property: Id(7)] EventBody Body
);

/// <summary>Selects a page of the feed.</summary>
/// <param name="After">A cursor, <see cref="Now"/>, or null for the oldest events.</param>
/// <param name="Limit">The most events to return.</param>
[GenerateSerializer, Immutable, Alias("vg.event.query.v1")]
public sealed record FeedQuery([property: Id(0)] string? After, [property: Id(1)] int Limit)
{
    /// <summary>In place of a cursor: the end of the feed.</summary>
    public const string Now = "now";

    /// <summary>Whole types, or resources such as <c>payment</c>. Empty for all.</summary>
    [Id(2)]
    public ImmutableArray<string> Types { get; init; } = [];

    /// <summary>Only the events of these accounts, with commas between their names.</summary>
    [Id(3)]
    public string? Account { get; init; }

    /// <summary>Audiences to pass over, because the caller was found not to be in them.</summary>
    [Id(4)]
    public ImmutableArray<string> Hidden { get; init; } = [];

    /// <summary>How long to wait while the cursor is at the end of the feed.</summary>
    [Id(5)]
    public TimeSpan Wait { get; init; }
}

/// <summary>A page of the feed.</summary>
/// <param name="Events">Oldest first.</param>
/// <param name="Next">The cursor behind them, and behind the events that were passed over.</param>
/// <param name="More">True where the feed goes on behind that cursor.</param>
[GenerateSerializer, Immutable, Alias("vg.event.page.v1")]
public sealed record FeedPage(
    [property: Id(0)] ImmutableArray<FeedEvent> Events,
    [property: Id(1)] string Next,
    [property: Id(2)] bool More
);
