namespace VaultGrid.Client;

/// <summary>Selects events. Without <see cref="PageQuery.After"/>, it starts at the oldest that the grid keeps.</summary>
public sealed record EventQuery : PageQuery
{
    /// <summary>As <see cref="PageQuery.After"/>: start at the end of the feed.</summary>
    public const string Now = "now";

    /// <summary>The most entries of <see cref="Types"/>.</summary>
    public const int TypesMax = 16;

    /// <summary>The most names in <see cref="Account"/>.</summary>
    public const int AccountsMax = 64;

    /// <summary>The longest <see cref="Wait"/>: 25 seconds, which is less than relays and clients allow a call.</summary>
    public static TimeSpan WaitMax { get; } = TimeSpan.FromSeconds(25);

    /// <summary>How long to wait for the first event if there is none yet. REST rounds it up to seconds.</summary>
    /// <value>Zero.</value>
    public TimeSpan Wait { get; init; }

    /// <summary>Only these <see cref="EventTypes"/>. A resource such as <c>payment</c> stands for all its types.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>
    /// Only this wallet account's events, or those of several with commas: <c>treasury,gas</c>. A caller who may not see one of them is
    /// refused. Without it, the cursor moves past the events of accounts that the caller may not see.
    /// </summary>
    public string? Account { get; init; }
}

/// <summary>A page of the feed.</summary>
/// <param name="Items">Oldest first. A page may be short or empty although more follows.</param>
/// <param name="Next">The cursor to go on with. It also moves past events that the caller didn't ask for or may not see.</param>
/// <param name="More">True where the feed already goes on behind that cursor.</param>
public sealed record EventPage(IReadOnlyList<GridEvent> Items, string Next, bool More);
