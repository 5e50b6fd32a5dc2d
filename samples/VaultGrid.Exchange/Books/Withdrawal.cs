namespace VaultGrid.Exchange;

internal sealed record Withdrawal(string Id, string Customer, string Account, string Asset, string Amount, string To)
{
    /// <summary>It waits for the next batch.</summary>
    public const string Queued = "queued";

    /// <summary>It is to be ordered, alone or in its batch.</summary>
    public const string Due = "due";

    /// <summary>The grid has it.</summary>
    public const string Ordered = "ordered";

    public const string Paid = "paid";

    public const string Refunded = "refunded";

    /// <summary>Some or all of it may have been paid. It stays debited until a person has looked.</summary>
    public const string Review = "review";

    public string State { get; init; } = Due;

    /// <summary>The wallet's account that pays it. It never changes: each account would pay the id once.</summary>
    public string Payer { get; init; } = Account;

    public string? Batch { get; init; }

    /// <summary>The request that administrators approve for its batch.</summary>
    public string? Request { get; init; }

    public string? Detail { get; init; }

    /// <summary>Its payment's nonce on an EVM chain. With it, a blockchain node can tell that nothing was paid.</summary>
    public long? Nonce { get; init; }

    /// <summary>The same in Bitcoin: the coins that its batch spends.</summary>
    public string[]? Coins { get; init; }

    // With FillGaps, a batch that is rejected doesn't block the payments behind it.
    public PaymentOrder ToOrder() =>
        new()
        {
            Id = Id,
            To = To,
            Amount = Amount,
            Asset = Asset,
            FillGaps = true,

            // No own call pays from this account, and only a nonce that is known from the order proves that it was not paid.
            GivesWay = false,
        };

    public Payout ToPayout() =>
        new()
        {
            Id = Id,
            To = To,
            Amount = Amount,
            Asset = Asset,
        };
}
