namespace VaultGrid.Client;

/// <summary>A payment or deposit before its screeners. Only <see cref="Sheet"/> is signed; all else is the grid's word.</summary>
public sealed record ScreeningStatus
{
    /// <summary>The hash of its sheet.</summary>
    public required Hash256 Id { get; init; }

    /// <summary>
    /// It is <c>waiting</c>, <c>cleared</c> or <c>refused</c>. A deposit may also be <c>released</c>, <c>returned</c>, <c>blocked</c> or
    /// <c>frozen</c>.
    /// </summary>
    public required string State { get; init; }

    /// <summary>The clients who must clear it, by name.</summary>
    public required IReadOnlyList<string> Screeners { get; init; }

    /// <summary>What a verdict signs (docs/reference/formats.md, "Screening").</summary>
    public required ReadOnlyMemory<byte> Sheet { get; init; }

    /// <summary>What it does, in plain words.</summary>
    public required IReadOnlyList<string> Effects { get; init; }

    /// <summary>Of a sweep that waits: what its screener verifies.</summary>
    public SweepEvidence? Sweep { get; init; }

    /// <summary>The wallet's account; left out for a request or call beside the wallet.</summary>
    public string? Account { get; init; }

    /// <summary>The payment's id.</summary>
    public string? Payment { get; init; }

    /// <summary>What the payment or request is for, in its caller's words.</summary>
    public string? Purpose { get; init; }

    /// <summary>The request or call, where no payment of the wallet has asked.</summary>
    public RequestId? RequestId { get; init; }

    /// <summary>The deposit.</summary>
    public DepositStatus? Deposit { get; init; }

    /// <summary>The account that orders a refused deposit's return.</summary>
    public string? Payer { get; init; }

    /// <summary>As <c>after</c>, it lists the cases that were asked later, and it sorts before theirs. Older grids leave it out.</summary>
    public string? Cursor { get; init; }

    /// <summary>Since when its screeners are asked.</summary>
    public required DateTimeOffset Asked { get; init; }

    /// <summary>The verdicts since then or from its last freeze on, oldest first.</summary>
    public required IReadOnlyList<ScreeningVerdict> Verdicts { get; init; }

    /// <summary>Up to 32 verdicts before those, which count no more, oldest first.</summary>
    public IReadOnlyList<ScreeningVerdict>? Earlier { get; init; }

    /// <summary>The deposit's last freeze. A verdict counts only if it names this.</summary>
    public Hash256? Freeze { get; init; }

    /// <summary>Why it waits, in plain words.</summary>
    public string? Why { get; init; }

    /// <summary>When it stops waiting, and ends unsigned; a deposit never does.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>What people know it by, and <see cref="ScreeningQuery.Case"/> finds.</summary>
    public string Name() => Deposit?.Id ?? (Payment is null ? Id.ToString() : $"{Account}/{Payment}");

    /// <summary>All its verdicts, oldest first.</summary>
    public IEnumerable<ScreeningVerdict> History() => (Earlier ?? []).Concat(Verdicts);
}

/// <summary>Where the screening of a payment or deposit stands.</summary>
/// <param name="State">As <see cref="ScreeningStatus.State"/>.</param>
/// <param name="Screeners">The clients who must clear it, by name.</param>
/// <param name="Reason">Why it was refused, in the screener's words. Show it as text.</param>
public sealed record ScreeningSummary(string State, IReadOnlyList<string> Screeners, string? Reason = null);

/// <summary>The values of <see cref="ScreeningStatus.State"/>.</summary>
public static class ScreeningStates
{
    /// <summary>A verdict is lacking.</summary>
    public const string Waiting = "waiting";

    /// <summary>Its screeners have cleared it.</summary>
    public const string Cleared = "cleared";

    /// <summary>A screener has refused it.</summary>
    public const string Refused = "refused";

    /// <summary>Administrators have released the deposit.</summary>
    public const string Released = "released";

    /// <summary>An approved payment has returned the deposit.</summary>
    public const string Returned = "returned";

    /// <summary>The refused deposit is left where it is, and keeps nothing else there.</summary>
    public const string Blocked = "blocked";

    /// <summary>The deposit is held again after it was cleared or released.</summary>
    public const string Frozen = "frozen";

    /// <summary>All of them.</summary>
    public static IReadOnlyList<string> All { get; } = [Waiting, Cleared, Refused, Released, Returned, Blocked, Frozen];
}

/// <summary>Which screenings are wanted.</summary>
public sealed record ScreeningQuery : PageQuery
{
    /// <summary>Those in this one of <see cref="ScreeningStates"/>; left out, those that wait.</summary>
    public string? State { get; init; }

    /// <summary>Only this one, in whatever state: its id, a deposit's id, or <c>ACCOUNT/PAYMENT</c>.</summary>
    public string? Case { get; init; }
}
