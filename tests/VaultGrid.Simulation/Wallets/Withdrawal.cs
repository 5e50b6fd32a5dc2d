namespace VaultGrid.Simulation;

/// <summary>An order of one coin in the backend's books. Nobody else pays its payee, so the chain shows how often it was paid.</summary>
internal sealed class Withdrawal(string account, PaymentOrder order)
{
    /// <summary>The end of one that the rules or the screener have refused. Its id is free, so it is never repeated.</summary>
    public const string Refused = "refused";

    public string Account => account;

    public PaymentOrder Order => order;

    public string Id => order.Id;

    /// <summary>When administrators look at it; null where the backend signs.</summary>
    public TimeSpan? ApprovedAt { get; init; }

    public bool IsBatched { get; set; }

    public int TimesFreed { get; set; }

    /// <summary>The first end that the backend was told, and has booked.</summary>
    public string? End { get; set; }

    /// <summary>Why the backend still asks about it; null while it doesn't.</summary>
    public string? Awaits { get; set; }

    /// <summary>Its notes were lost while no block had it.</summary>
    public bool IsExcused { get; set; }
}
