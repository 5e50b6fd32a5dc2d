namespace VaultGrid.Grains;

/// <summary>The resource that an event is about, as its change left it. One member is set.</summary>
[GenerateSerializer, Immutable, Alias("vg.event.body.v1")]
public sealed record EventBody
{
    /// <summary>A payment, without its bytes.</summary>
    [Id(0)]
    public Payment? Payment { get; init; }

    /// <summary>A request, without its bytes.</summary>
    [Id(1)]
    public RequestReport? Request { get; init; }

    /// <summary>An alarm.</summary>
    [Id(2)]
    public AlarmNotice? Alarm { get; init; }

    /// <summary>A deposit.</summary>
    [Id(3)]
    public Movement? Deposit { get; init; }

    /// <summary>A reconciliation that has finished.</summary>
    [Id(6)]
    public Reconciliation? Reconciliation { get; init; }

    /// <summary>Something that expires.</summary>
    [Id(7)]
    public Expiry? Expiry { get; init; }

    /// <summary>A key whose safety has changed.</summary>
    [Id(8)]
    public KeySafety? Key { get; init; }
}

/// <summary>Something that people must look into.</summary>
/// <param name="Kind">A stable name for its cause, such as <c>lost-block</c>.</param>
/// <param name="Detail">The cause in words.</param>
[GenerateSerializer, Immutable, Alias("vg.event.alarm.v1")]
public sealed record AlarmNotice([property: Id(0)] string Kind, [property: Id(1)] string Detail)
{
    /// <summary>The chain that it concerns.</summary>
    [Id(2)]
    public string? Chain { get; init; }

    /// <summary>The node that raised it.</summary>
    [Id(3)]
    public NodeId? Node { get; init; }

    /// <summary>The key that it concerns.</summary>
    [Id(4)]
    public Hash256? Key { get; init; }

    /// <summary>For a database that went back: the account's last change that it still had.</summary>
    [Id(5), Droppable]
    public DateTimeOffset? Since { get; init; }
}
