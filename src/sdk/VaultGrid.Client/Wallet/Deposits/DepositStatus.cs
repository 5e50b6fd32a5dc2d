namespace VaultGrid.Client;

/// <summary>Something that was paid to an account. Only its state, its screening and its block ever change.</summary>
public sealed record DepositStatus
{
    /// <summary>32 hex digits, unique in the grid. It is the same in any block, and after a rescan or a restore.</summary>
    public required string Id { get; init; }

    /// <summary>The account.</summary>
    public required string Account { get; init; }

    /// <summary>Its chain.</summary>
    public required string Chain { get; init; }

    /// <summary>One of <see cref="DepositStates"/>. Credit it when it is <c>final</c>.</summary>
    public required string State { get; init; }

    /// <summary>The customer whose address was paid; left out for the account's own.</summary>
    public string? Reference { get; init; }

    /// <summary>The address that was paid.</summary>
    public required string Address { get; init; }

    /// <summary>The symbol of the coin or token.</summary>
    public required string Asset { get; init; }

    /// <summary>The token's contract; left out for the chain's coin.</summary>
    public string? Contract { get; init; }

    /// <summary>In whole units, such as <c>1.5</c>.</summary>
    public required string Amount { get; init; }

    /// <summary>The amount in smallest units, as the chain has it, such as <c>1500000</c>. Relays of 0.3.0 leave it out.</summary>
    public string? Units { get; init; }

    /// <summary>A whole unit is 10 to the power of this many smallest ones. Relays of 0.3.0 leave it out.</summary>
    public int? Decimals { get; init; }

    /// <summary>Who paid, where the chain names one. Never pay back to it: it may be a contract, an exchange or a look-alike.</summary>
    public string? Sender { get; init; }

    /// <summary>Who paid a screened deposit, as far as the chain tells: in Bitcoin the addresses that the inputs show.</summary>
    public IReadOnlyList<string>? Senders { get; init; }

    /// <summary>Its screening, once it is in a final block on a screened account.</summary>
    public ScreeningSummary? Screening { get; init; }

    /// <summary>Its transaction's hash; left out for what a block itself pays.</summary>
    public string? Hash { get; init; }

    /// <summary>Its place there: <c>value</c>, <c>call 1</c>, <c>log 0</c>, <c>output 2</c>.</summary>
    public required string Position { get; init; }

    /// <summary>The height of its block; of a lost deposit, the last that had it.</summary>
    public required long Block { get; init; }

    /// <summary>That block's hash.</summary>
    public required string BlockHash { get; init; }

    /// <summary>The time in that block's header.</summary>
    public required DateTimeOffset BlockTime { get; init; }

    /// <summary>When it was first seen.</summary>
    public required DateTimeOffset Seen { get; init; }

    /// <summary>When its state last changed.</summary>
    public required DateTimeOffset Changed { get; init; }

    /// <summary>When it became final; left out until then.</summary>
    public DateTimeOffset? Finalised { get; init; }

    /// <summary>True for a lost deposit that had been final: take its credit back. Left out otherwise.</summary>
    public bool? WasFinal { get; init; }
}

/// <summary>The states of a deposit.</summary>
public static class DepositStates
{
    /// <summary>It is in a block that may still be lost.</summary>
    public const string Seen = "seen";

    /// <summary>It is in a final block.</summary>
    public const string Final = "final";

    /// <summary>The chain has lost its block. Unless it had been final, it is seen again if another block takes it.</summary>
    public const string Lost = "lost";

    /// <summary>It is in a final block, and no screener has cleared it. Don't credit it yet.</summary>
    public const string Held = "held";

    /// <summary>It was refused, and an approved payment has paid it back.</summary>
    public const string Returned = "returned";

    /// <summary>It was refused, and is left where it is. Don't credit it.</summary>
    public const string Blocked = "blocked";

    /// <summary>It was final, and its amount is held again. Lock its credit.</summary>
    public const string Frozen = "frozen";

    /// <summary>All of them.</summary>
    public static IReadOnlyList<string> All { get; } = [Seen, Final, Lost, Held, Returned, Blocked, Frozen];
}

/// <summary>Which deposits are wanted.</summary>
public sealed record DepositQuery : PageQuery
{
    /// <summary>Only those in this one of <see cref="DepositStates"/>.</summary>
    public string? State { get; init; }

    /// <summary>Only those of this customer.</summary>
    public string? Reference { get; init; }
}
