namespace VaultGrid.Client;

/// <summary>A batch and where its payouts stand. Amounts and fees are decimal texts in whole units.</summary>
public sealed record BatchStatus
{
    /// <summary>The account that pays.</summary>
    public required string Account { get; init; }

    /// <summary>The order's id.</summary>
    public required string Id { get; init; }

    /// <summary><c>unsigned</c> while a payout is, then <c>under-way</c>, and <c>ended</c> once all have ended, paid or not.</summary>
    public required string State { get; init; }

    /// <summary>The request that administrators approve. That of a preview is never filed.</summary>
    public required RequestId RequestId { get; init; }

    /// <summary>What it is for, in the caller's words.</summary>
    public required string Purpose { get; init; }

    /// <summary>The symbol of the coin that fees are in.</summary>
    public required string Coin { get; init; }

    /// <summary>The most that the chain may take for all its transactions together.</summary>
    public required string FeeCeiling { get; init; }

    /// <summary>What its payouts were ordered to pay, by asset.</summary>
    public required IReadOnlyList<BatchTotal> Totals { get; init; }

    /// <summary>What deserves a second look.</summary>
    public required IReadOnlyList<string> Warnings { get; init; }

    /// <summary>Its payouts in order. One whose id was freed and ordered again has left it.</summary>
    public required IReadOnlyList<PayoutStatus> Payouts { get; init; }

    /// <summary>Who ordered it.</summary>
    public required string Caller { get; init; }

    /// <summary>When it was ordered.</summary>
    public required DateTimeOffset Ordered { get; init; }
}

/// <summary>The sum of a batch's payouts in one asset.</summary>
/// <param name="Asset">The asset's symbol.</param>
/// <param name="Amount">The sum.</param>
/// <param name="Payouts">How many payouts it is of.</param>
/// <param name="Contract">The token's contract; left out for the chain's coin.</param>
public sealed record BatchTotal(string Asset, string Amount, int Payouts, string? Contract = null);

/// <summary>A payout in short. The payment of the same id has the rest.</summary>
public sealed record PayoutStatus
{
    /// <summary>The payment's id.</summary>
    public required string Id { get; init; }

    /// <summary>The payment's state.</summary>
    /// <seealso cref="PaymentStates"/>
    public required string State { get; init; }

    /// <summary>What it waits for, or why it ended unpaid, for people.</summary>
    public string? Detail { get; init; }

    /// <summary>Why it waits, for programs; left out once it has ended.</summary>
    public RefusalReason? Reason { get; init; }

    /// <summary>Who is paid: the whole address.</summary>
    public required string To { get; init; }

    /// <summary>Its name in the address book when it was ordered.</summary>
    public string? Payee { get; init; }

    /// <summary>How much.</summary>
    public required string Amount { get; init; }

    /// <summary>The symbol of what is paid.</summary>
    public required string Asset { get; init; }

    /// <summary>Its nonce on an EVM chain.</summary>
    public long? Nonce { get; init; }

    /// <summary>The hash of its transaction, once that is signed. In Bitcoin all payouts have the same.</summary>
    public string? Hash { get; init; }
}

/// <summary>The values of <see cref="BatchStatus.State"/>.</summary>
public static class BatchStates
{
    /// <summary>A payout waits for approvals or for its signature.</summary>
    public const string Unsigned = "unsigned";

    /// <summary>No payout is unsigned, and some have not ended.</summary>
    public const string UnderWay = "under-way";

    /// <summary>All payouts have ended. Their own states say which were paid.</summary>
    public const string Ended = "ended";
}
