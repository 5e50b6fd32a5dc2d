namespace VaultGrid.Client;

/// <summary>Selects payments for <see cref="IWallet.ListPaymentsAsync"/>.</summary>
public sealed record PaymentQuery : PageQuery
{
    /// <summary>Only those in this one of <see cref="PaymentStates"/>.</summary>
    public string? State { get; init; }
}
