namespace VaultGrid.Client;

/// <summary>A payout that no payment explains. Without a hash, used nonces whose transactions can't be read.</summary>
public sealed record StrangerStatus
{
    /// <summary>Its transaction.</summary>
    public string? Hash { get; init; }

    /// <summary>Its place among that transaction's payouts; in Bitcoin its output.</summary>
    public int? Index { get; init; }

    /// <summary>The transaction's nonce, or the first that can't be read.</summary>
    public long? Nonce { get; init; }

    /// <summary>The last nonce that can't be read.</summary>
    public long? LastNonce { get; init; }

    /// <summary>Who was paid.</summary>
    public string? To { get; init; }

    /// <summary>How much, in whole units; of a token without a name, in smallest ones.</summary>
    public string? Amount { get; init; }

    /// <summary>The asset's symbol, or the contract of a token without a name.</summary>
    public string? Asset { get; init; }

    /// <summary>The id of the first order that it has held back.</summary>
    public string? Holds { get; init; }
}
