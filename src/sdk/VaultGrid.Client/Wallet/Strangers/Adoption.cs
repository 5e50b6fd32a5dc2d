namespace VaultGrid.Client;

/// <summary>One of: a hash with an id, a hash with none, nonces with none, or a deposit address with its reference.</summary>
public sealed record Adoption
{
    /// <summary>The transaction.</summary>
    public string? Hash { get; init; }

    /// <summary>The id of the order that it paid.</summary>
    public string? Id { get; init; }

    /// <summary>True says that it paid no order, besides those that it was adopted for.</summary>
    public bool? None { get; init; }

    /// <summary>Chooses among several payouts of the transaction, by address.</summary>
    public string? To { get; init; }

    /// <summary>Chooses among them by the index that the list of strangers shows.</summary>
    public int? Index { get; init; }

    /// <summary>The first of the nonces that paid no order.</summary>
    public long? Nonce { get; init; }

    /// <summary>The last of them; left out, the same as the first.</summary>
    public long? LastNonce { get; init; }

    /// <summary>A deposit address that the account gave out, and has forgotten.</summary>
    public string? Address { get; init; }

    /// <summary>The reference that it was given for.</summary>
    public string? Reference { get; init; }
}
