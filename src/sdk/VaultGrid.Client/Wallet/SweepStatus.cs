namespace VaultGrid.Client;

/// <summary>Final deposits on their way from their addresses.</summary>
public sealed record SweepStatus
{
    /// <summary>The account whose deposits it moves.</summary>
    public required string Account { get; init; }

    /// <summary>Its id, which is made of its deposits.</summary>
    public required string Id { get; init; }

    /// <summary>Where it stood at the last pass.</summary>
    /// <seealso cref="SweepStates"/>
    public required string State { get; init; }

    /// <summary>What it waits for, or why it failed, for people.</summary>
    public string? Detail { get; init; }

    /// <summary>The symbol of what it moves.</summary>
    public required string Asset { get; init; }

    /// <summary>The token's contract; left out for the chain's coin.</summary>
    public string? Contract { get; init; }

    /// <summary>The sum of its deposits, in whole units. Its transfer moves less where they pay the fee.</summary>
    public required string Amount { get; init; }

    /// <summary>The ids of its deposits.</summary>
    public required IReadOnlyList<string> Deposits { get; init; }

    /// <summary>The deposit address; left out in Bitcoin, where it has many.</summary>
    public string? From { get; init; }

    /// <summary>That address's path.</summary>
    public string? Path { get; init; }

    /// <summary>The gas account's payment to that address, where it needs one.</summary>
    public PaymentStatus? TopUp { get; init; }

    /// <summary>The payment that moves the deposits, once it is ordered.</summary>
    public PaymentStatus? Transfer { get; init; }

    /// <summary>The screenings of its deposits, while its transfer waits for a signature. The sweeper verifies them.</summary>
    public IReadOnlyList<ScreeningStatus>? Clearances { get; init; }

    /// <summary>How much of its asset stays at its address because screening holds it, for people. Left out where nothing does.</summary>
    public string? LeftOut { get; init; }

    /// <summary>When it began.</summary>
    public required DateTimeOffset Begun { get; init; }
}

/// <summary>The values of <see cref="SweepStatus.State"/>.</summary>
public static class SweepStates
{
    /// <summary>Its address waits for the coin to pay the fee with.</summary>
    public const string Gas = "gas";

    /// <summary>Its transfer is to be ordered, or is under way.</summary>
    public const string Moving = "moving";

    /// <summary>Its transfer is final.</summary>
    public const string Final = "final";

    /// <summary>It has given its deposits back, for a later sweep.</summary>
    public const string Failed = "failed";
}
