namespace VaultGrid.Client;

/// <summary>Payouts that administrators approve together (docs/build/payments.md). One that is refused refuses all.</summary>
public sealed record BatchOrder
{
    /// <summary>Your name for the batch, spelt like a payment's id. The same order again answers where it stands.</summary>
    public required string Id { get; init; }

    /// <summary>1 to 1,000 payouts. On an EVM chain they are paid in this order; in Bitcoin by one transaction.</summary>
    public required IReadOnlyList<Payout> Payouts { get; init; }

    /// <summary>What it is for: approvers see it, and payouts without a purpose get it. At most 200 characters.</summary>
    public string? Purpose { get; init; }

    /// <summary>The most that the chain may take for each transaction, speeding up included, in its coin.</summary>
    public string? FeeCeiling { get; init; }

    /// <summary>
    /// When payouts are dropped unless they are signed. Left out, that is a day after the longest delay of the key's rules.
    /// </summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>True pays addresses that the address book lacks, where the key's rules allow that.</summary>
    public bool? Unlisted { get; init; }

    /// <summary>True has the wallet speed up transactions that offer too little, up to their fee ceilings.</summary>
    public bool? RaiseFees { get; init; }

    /// <summary>As <see cref="PaymentOrder.FillGaps"/>. It also covers the batch's own payouts.</summary>
    public bool? FillGaps { get; init; }
}

/// <summary>One payment of a batch.</summary>
public sealed record Payout
{
    /// <summary>The payment's id. An account pays each id once, in a batch or alone.</summary>
    public required string Id { get; init; }

    /// <summary>Who is paid: a whole address, or a name of the address book.</summary>
    public required string To { get; init; }

    /// <summary>How much, as a decimal text in whole units, such as <c>1.5</c>. It is never rounded.</summary>
    public required string Amount { get; init; }

    /// <summary>A token's symbol or contract; left out for the chain's coin.</summary>
    public string? Asset { get; init; }

    /// <summary>What it is for, in the statement. At most 200 characters.</summary>
    public string? Purpose { get; init; }
}
