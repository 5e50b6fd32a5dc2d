namespace VaultGrid.Chain.Bitcoin;

/// <summary>The price and the limits of a payment or a sweep.</summary>
/// <param name="Rate">The rate to pay.</param>
public sealed record SpendingTerms(FeeRate Rate)
{
    /// <summary>The coins to choose from. The default is the answer of <see cref="BitcoinChain.UnspentAsync"/>.</summary>
    public IReadOnlyList<Coin>? Unspent { get; init; }

    /// <summary>The inputs of all PSBTs that may still be sent.</summary>
    public IReadOnlySet<Outpoint>? Reserved { get; init; }

    /// <summary>The account's own waiting transactions. Their change is spent where confirmed coins don't suffice.</summary>
    public IReadOnlyList<WaitingParent> Parents { get; init; } = [];

    /// <summary>The satoshi that the fee has on top of the rate, for the parents whose change is spent.</summary>
    internal ulong Shortfall { get; init; }

    /// <summary>The most bytes of the PSBT, with its previous transactions. The default is what enclaves sign.</summary>
    public int MaxPsbtLength { get; init; } = Model.SigningSubject.Document.Limit;

    /// <summary>
    /// The nodes' <see cref="FeeQuote.Increment"/>. With it, only coins that can also pay for a cancellation are selected.
    /// </summary>
    public FeeRate? Increment { get; init; }
}
