namespace VaultGrid.Client;

/// <summary>Selects payments for <see cref="IWallet.ListPaymentsAsync"/>.</summary>
public sealed record PaymentQuery : PageQuery
{
    /// <summary>
    /// A <see cref="State"/> for all that have not ended and are in no block, also those of the account's deposit addresses.
    /// </summary>
    public const string Open = "open";

    /// <summary>Only those in this one of <see cref="PaymentStates"/>, or <see cref="Open"/>.</summary>
    public string? State { get; init; }
}
