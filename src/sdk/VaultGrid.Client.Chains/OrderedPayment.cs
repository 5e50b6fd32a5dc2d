namespace VaultGrid.Client;

/// <summary>What your own books say of a payment. Take none of it from the event.</summary>
/// <param name="From">The paying account's address. It isn't compared in Bitcoin, where <see cref="Coins"/> tell who pays.</param>
/// <param name="To">The payee's address, never a name of the address book.</param>
/// <param name="Amount">In whole units, such as <c>1.5</c>.</param>
public sealed record OrderedPayment(string From, string To, string Amount)
{
    /// <summary>A token's symbol or contract; left out for the chain's coin.</summary>
    public string? Asset { get; init; }

    /// <summary>The order's call data, if it had any.</summary>
    public ReadOnlyMemory<byte>? Data { get; init; }

    /// <summary>
    /// EVM: the nonce in the answer to the order, which an <see cref="OrderVerifier"/> has compared with the request. A transaction names
    /// no payment, so only this proves that one was not paid.
    /// </summary>
    public long? Nonce { get; init; }

    /// <summary>Bitcoin: the same for the coins that the compared request spends, from <see cref="EventVerifier.CoinsOf"/>.</summary>
    public IReadOnlyList<string>? Coins { get; init; }
}
