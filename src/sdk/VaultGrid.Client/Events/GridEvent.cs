namespace VaultGrid.Client;

/// <summary>A change in the grid. It is also the body of a webhook's delivery.</summary>
public sealed record GridEvent
{
    /// <summary>Its id: <c>evt_</c> and 32 hex digits. Remember it to notice an event that you have handled before.</summary>
    public required string Id { get; init; }

    /// <summary>One of <see cref="EventTypes"/>. Newer grids have more: skip those that you don't know.</summary>
    public required string Type { get; init; }

    /// <summary>When the change was made.</summary>
    public required DateTimeOffset Timestamp { get; init; }

    /// <summary>Its place in the feed. Pass it as <see cref="PageQuery.After"/> to go on behind this event.</summary>
    public required string Cursor { get; init; }

    /// <summary>Of two events about one resource, the one with the higher version has the newer state.</summary>
    public required long Version { get; init; }

    /// <summary>The wallet account that it belongs to, if any.</summary>
    public string? Account { get; init; }

    /// <summary>The resource as the change left it.</summary>
    public required EventData Data { get; init; }
}

/// <summary>The resource of an event. The member that its type begins with is set.</summary>
public sealed record EventData
{
    /// <summary>A payment, without <see cref="PaymentStatus.Unsigned"/>.</summary>
    public PaymentStatus? Payment { get; init; }

    /// <summary>A request, without its bytes and signatures.</summary>
    public RequestStatus? Request { get; init; }

    /// <summary>Beside a request that people approve, in a webhook's delivery of any of its events but <c>request.executed</c>.</summary>
    public RequestNotice? Notice { get; init; }

    /// <summary>An alarm.</summary>
    public AlarmStatus? Alarm { get; init; }

    /// <summary>A deposit.</summary>
    public DepositStatus? Deposit { get; init; }

    /// <summary>A reconciliation that has finished.</summary>
    public ReconciliationStatus? Reconciliation { get; init; }

    /// <summary>A list, certificate or collateral whose end is near or past, or no longer matters.</summary>
    public ExpiryStatus? Expiry { get; init; }

    /// <summary>A key whose safety has changed.</summary>
    public KeySafetyStatus? Key { get; init; }
}

/// <summary>Something that people must look into.</summary>
public sealed record AlarmStatus
{
    /// <summary>A stable name for its cause, such as <c>lost-block</c> or <c>session</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>The cause, for people.</summary>
    public required string Detail { get; init; }

    /// <summary>The chain that it concerns.</summary>
    public string? Chain { get; init; }

    /// <summary>For the kind <c>database</c>: the account may have forgotten what it acknowledged after this time.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The node that raised it.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The key that it concerns.</summary>
    public Hash256? Key { get; init; }
}
